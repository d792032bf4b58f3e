l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
d = FOREACH (FILTER l BY v < 50) GENERATE v, ToDate(CONCAT('2024-01-0', (chararray)(v % 3 + 1), 'T10:00:00Z')) AS t;
g = FOREACH (GROUP d BY t) GENERATE group, COUNT(d), MAX(d.t), FLATTEN(d.v);
DUMP g;
e = FOREACH (FILTER l BY v == 9) GENERATE ToDate('2024-01-02T19:00:00+09:00') AS u;
j = FOREACH (JOIN d BY t, e BY u) GENERATE v, (t == u ? 1 : 0), (t < ToDate('2024-01-02T11:00:00Z') ? 1 : 0);
DUMP j;
