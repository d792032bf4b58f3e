-- ordered
l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
a = ORDER l BY v DESC;
g = GROUP l ALL;
c = FOREACH g GENERATE COUNT(l) AS total;
b = LIMIT a c.total / 2;
DUMP b;
