s = LOAD 'shapes.txt' AS (id:int, t, b, m:map[]);
k = FOREACH s GENERATE FLATTEN(m) AS word;
n = FOREACH (GROUP k BY word) GENERATE group, COUNT(k);
DUMP n;
