-- ordered
l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
a = ORDER l BY k DESC, n, v DESC;
DUMP a;
b = FOREACH (FILTER (LIMIT a 4) BY v != 7) GENERATE v, FLATTEN(TOBAG(3, 1, 2));
DUMP b;
b = RANK a;
DUMP b;
b = FOREACH (GROUP l BY k) { o = ORDER l BY n DESC, v; d = DISTINCT l.v; GENERATE group, o.v, BagToString(d), FLATTEN(o.v); };
c = FILTER b BY group IS NOT NULL;
DUMP c;
b = ORDER (FOREACH l GENERATE (n, v) AS t) BY t;
DUMP b;
b = ORDER l BY * DESC;
DUMP b;
u = LOAD 'staff.txt';
b = ORDER u BY *;
DUMP b;
