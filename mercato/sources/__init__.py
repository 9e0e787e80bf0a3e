"""Text comes in: a file, standard input, an address, JSON Lines; each becomes a Document."""

import warnings

from mercato.sources.opening import open_source
from mercato.sources.plain import Declared, document_from_text

# trafilatura looks for it as it loads, for downloads that we never ask of it.
warnings.filterwarnings("ignore", "SOCKS support in urllib3", module="urllib3")

__all__ = ["Declared", "document_from_text", "open_source"]
