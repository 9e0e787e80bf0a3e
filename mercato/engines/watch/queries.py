"""The longer statements on the tables of the watch."""

HEALTH = """
SELECT s.address, s.asked, s.succeeded_at, s.tried_at, s.next_at, s.interval, s.polls,
    (SELECT max(failures) FROM source WHERE owner = s.address), s.ended,
    (SELECT count(*) FROM item WHERE source = s.address),
    (SELECT count(*) FROM item WHERE source = s.address AND readings > 0),
    (SELECT count(*) FROM item WHERE source = s.address AND state = 'due'),
    (SELECT coalesce(sum(claims), 0) FROM item WHERE source = s.address)
FROM source s WHERE s.owner = s.address AND s.active ORDER BY s.address"""
FAILURES = """
SELECT s.owner, f.reason, sum(f.count) AS times FROM failure f JOIN source s ON s.address = f.source
GROUP BY s.owner, f.reason ORDER BY times DESC"""
UNREAD = """
SELECT source, reason, count(*) AS times FROM item WHERE (readings = 0 OR state = 'skipped') AND reason IS NOT NULL
GROUP BY source, reason ORDER BY times DESC"""

# What stands in the list that a source had last stays, however long ago that list was new.
FORGET = """
DELETE FROM item WHERE listed_at < ? AND state != 'due' AND NOT EXISTS (
    SELECT 1 FROM listed l JOIN source s ON s.address = l.source AND l.at >= s.listed_at
    WHERE l.address = item.address OR l.address IN (SELECT a.address FROM alias a WHERE a.item = item.address))"""

# An article waits to be read only while a source that listed it is watched.
WAITS = """state = 'due' AND (
    EXISTS (SELECT 1 FROM source s WHERE s.address = item.source AND s.active) OR
    EXISTS (SELECT 1 FROM listed l JOIN source s ON s.address = l.source AND s.active WHERE l.address = item.address)
)"""

# The last few other addresses that had an article's guid: their keys, and whether they were still listed beside it.
SAME_GUID = """
SELECT coalesce(a.address, other.address), was.at >= own.at FROM guid g
JOIN guid other ON other.source = g.source AND other.guid = g.guid AND other.address != g.address
JOIN listed own ON own.address = g.address AND own.source = g.source
JOIN listed was ON was.address = other.address AND was.source = g.source
LEFT JOIN alias a ON a.item = other.address
WHERE g.address = ? ORDER BY 2 DESC, was.at DESC LIMIT 5"""

# For a source whose options have changed: it is asked as if for the first time, and what was never read is new.
ANEW = """
UPDATE source SET etag = NULL, last_modified = NULL, digest = NULL, ended = NULL, next_at = min(next_at, :now)
WHERE owner = :source;
DELETE FROM item WHERE source = :source AND readings = 0 AND state != 'due'
"""
