l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
a = FOREACH l GENERATE k, k AS j, n, (long)n AS m, -v, v;
DESCRIBE a;
a = FOREACH l { x = n + 1; y = k; GENERATE x, y; };
DESCRIBE a;
a = FOREACH l GENERATE TOTUPLE(k, n) AS t, TOTUPLE(k, n) AS u:(a, b), FLATTEN(TOTUPLE(v)) AS w, FLATTEN(k), FLATTEN(TOBAG(k, k));
DESCRIBE a;
