"""The tables and queries of the Nexmark benchmark, by their numbers in its edition for Flink SQL.

Two are missing: Flink cannot run q6, and q14 calls Java. q12 takes the time at which a bid was stored as its time of processing.
q10 writes no partitioned files, and q13 joins its static table like any other.
"""

# Of 50 events, 1 is a person, 3 are auctions and 46 are bids, and there are about 10 a millisecond. Half of the bids go to a hot
# auction, and three quarters come from a hot bidder. `n` counts the bids, and `r` is a random number.
TIME = "timestamp '2026-01-01' + n / 10 * interval '1 millisecond'"
HOT_PERSON = "CASE WHEN r / 2 % 4 > 0 THEN n / 4600 * 100 ELSE n / 46 + r / 800 % 1000 END"
TABLES = {
    "bids": ("auction bigint, bidder bigint, price bigint, channel varchar, url varchar, ts timestamp(3), extra varchar", 1,
            (f"CASE WHEN r % 2 = 0 THEN n / 1500 * 100 ELSE n / 15 + r / 8 % 100 END, {HOT_PERSON}, (100 * power(10, r % 60000 / 10000.0::float8))::bigint, "
             "coalesce((ARRAY['Apple', 'Google', 'Facebook', 'Baidu'])[1 + r / 3 % 8], 'channel-' || r / 7 % 10000), "
             f"'https://shop.example/a' || r % 97 || '/b/c/item?q=1&channel_id=' || r / 7 % 10000, {TIME}, md5(r::text)")),
    "auctions": ("id bigint, item varchar, reserve bigint, ts timestamp(3), expires timestamp(3), seller bigint, category bigint, extra varchar", 15,
                 f"n / 15, 'item ' || r, r % 100000, {TIME}, {TIME} + r % 400 * interval '1 millisecond', n / 46 + r % 10, 10 + r % 5, md5(r::text)"),
    "people": ("id bigint, name varchar, city varchar, state varchar, ts timestamp(3), extra varchar", 46,
               f"n / 46, 'name ' || r % 100, 'city ' || r % 10, (ARRAY['AZ', 'CA', 'ID', 'OR', 'WA', 'WY'])[1 + r % 6], {TIME}, md5(r::text)"),
    "labels": ("id bigint, label varchar", 1, "n, 'label ' || n"),
}
LABELS = 10_000

TUSK = {"day": "to_char(ts, 'YYYY-MM-DD')", "minute": "to_char(ts, 'HH24:MI')", "channel": "substring(url FROM '(?:&|^)channel_id=([^&]*)')",
        "folders": ", ".join(f"split_part(url, '/', {n + 1}) AS folder{n}" for n in (3, 4, 5))}
FLINK = {"day": "DATE_FORMAT(ts, 'yyyy-MM-dd')", "minute": "DATE_FORMAT(ts, 'HH:mm')", "channel": "REGEXP_EXTRACT(url, '(?:&|^)channel_id=([^&]*)', 1)",
         "folders": ", ".join(f"SPLIT_INDEX(url, '/', {n}) AS folder{n}" for n in (3, 4, 5))}


def tumbling(columns: str, table: str, keys: str = "") -> str:
    return (f"(SELECT {columns}, window_start AS began, window_end AS ended FROM TABLE(TUMBLE(TABLE {table}, DESCRIPTOR(ts), INTERVAL '10' SECOND)) "
            f"GROUP BY {keys}window_start, window_end)")


def by_price(*counted: str) -> str:
    filters = ["", *(f" FILTER (WHERE price {rank})" for rank in ("< 10000", "BETWEEN 10000 AND 999999", ">= 1000000"))]
    return ", ".join(f"count({what}){only} AS n{i}{j}" for i, what in enumerate(counted) for j, only in enumerate(filters))


TIMELY = "FROM auctions a JOIN bids b ON b.auction = a.id AND b.ts BETWEEN a.ts AND a.expires"
SLIDING = ("(SELECT auction, count(*) AS n, window_start AS began, window_end AS ended FROM TABLE(HOP(TABLE bids, DESCRIPTOR(ts), INTERVAL '2' SECOND, "
           "INTERVAL '10' SECOND)) GROUP BY auction, window_start, window_end)")
STATISTICS = by_price("*", "DISTINCT bidder", "DISTINCT auction")
AUCTION = "item, reserve, CAST(a.ts AS timestamp(3)) AS opened, expires, seller, category, a.extra AS details"
QUERIES = {
    "q0": "SELECT auction, bidder, price, ts, extra FROM bids",
    "q1": "SELECT auction, bidder, price * 0.908 AS euros, ts, extra FROM bids",
    "q2": "SELECT auction, price FROM bids WHERE mod(auction, 123) = 0",
    "q3": "SELECT name, city, state, a.id FROM people p JOIN auctions a ON seller = p.id WHERE category = 10 AND state IN ('CA', 'ID', 'OR')",
    "q4": f"SELECT category, avg(won) AS mean FROM (SELECT category, max(price) AS won {TIMELY} GROUP BY id, category) GROUP BY category",
    "q5": f"SELECT auction, n FROM {SLIDING} c JOIN (SELECT max(n) AS most, began, ended FROM {SLIDING} GROUP BY began, ended) m "
          "ON c.began = m.began AND c.ended = m.ended AND n >= most",
    "q7": f"SELECT auction, price, bidder, ts, extra FROM bids JOIN {tumbling('max(price) AS top', 'bids')} w ON price = top "
          "WHERE ts BETWEEN ended - INTERVAL '10' SECOND AND ended",
    "q8": f"SELECT id, name, p.began FROM {tumbling('id, name', 'people', 'id, name, ')} p JOIN {tumbling('seller', 'auctions', 'seller, ')} a "
          "ON id = seller AND p.began = a.began AND p.ended = a.ended",
    "q9": f"SELECT * FROM (SELECT id, {AUCTION}, bidder, price, b.ts, b.extra, row_number() OVER (PARTITION BY id ORDER BY price DESC, b.ts) AS n "
          f"{TIMELY}) WHERE n <= 1",
    "q10": "SELECT auction, bidder, price, ts, extra, {day} AS d, {minute} AS hm FROM bids",
    "q11": "SELECT bidder, window_start, window_end, count(*) AS n FROM TABLE(SESSION(TABLE bids PARTITION BY bidder, "
           "DESCRIPTOR(ts), INTERVAL '10' SECOND)) GROUP BY bidder, window_start, window_end",
    "q13": f"SELECT auction, bidder, price, ts, label FROM bids JOIN labels ON id = mod(auction, {LABELS})",
    "q15": f"SELECT {{day}} AS d, {STATISTICS} FROM bids GROUP BY {{day}}",
    "q16": f"SELECT channel, {{day}} AS d, max({{minute}}) AS hm, {STATISTICS} FROM bids GROUP BY channel, {{day}}",
    "q17": f"SELECT auction, {{day}} AS d, {by_price('*')}, min(price) AS low, max(price) AS high, avg(price) AS mean, sum(price) AS total "
           "FROM bids GROUP BY auction, {day}",
    "q18": "SELECT * FROM (SELECT *, row_number() OVER (PARTITION BY bidder, auction ORDER BY ts DESC) AS n FROM bids) WHERE n <= 1",
    "q19": "SELECT * FROM (SELECT *, row_number() OVER (PARTITION BY auction ORDER BY price DESC) AS n FROM bids) WHERE n <= 10",
    "q20": f"SELECT b.*, {AUCTION} FROM bids b JOIN auctions a ON auction = id WHERE category = 10",
    "q21": "SELECT * FROM (SELECT auction, bidder, price, channel, CASE lower(channel) WHEN 'apple' THEN '0' WHEN 'google' THEN '1' "
           "WHEN 'facebook' THEN '2' WHEN 'baidu' THEN '3' ELSE {channel} END AS code FROM bids) WHERE code IS NOT NULL",
    "q22": "SELECT auction, bidder, price, channel, {folders} FROM bids",
    "q23": f"SELECT b.*, name, city, state, p.extra AS profile, {AUCTION} FROM bids b JOIN people p ON p.id = bidder JOIN auctions a ON seller = bidder",
}
Q12 = tumbling("bidder, count(*) AS n", "arrivals", "bidder, ")
# The columns that are compared with the query's, where ties or the rounding of a stored quotient leave others open.
COMPARED = {"q4": "category, round(mean, 6)", "q9": "id, price, ts", "q18": "bidder, auction, ts", "q19": "auction, price, n"}
