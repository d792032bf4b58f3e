-- fails: too large
l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
ASSERT l BY v IS NULL OR v < 50, 'too large';
DUMP l;
