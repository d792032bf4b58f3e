l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
w = FOREACH l GENERATE v * 922337203685477580L AS wide, v + 9007199254740992L AS odd, n * 2147483647 AS i, v * 1e307 AS d;
g = GROUP w ALL;
a = FOREACH g GENERATE SUM(w.wide), SUM(w.odd), SUM(w.i), SUM(w.d), AVG(w.odd), MAX(w.wide);
DUMP a;
h = FOREACH g GENERATE w;
b = FOREACH h GENERATE SUM(w.wide), SUM(w.odd), SUM(w.i), SUM(w.d), AVG(w.odd), MAX(w.wide);
DUMP b;
