s = LOAD 'shapes.txt' AS (id:int, t:(i:int, c:chararray), b:{(j:int, u:chararray)}, m:map[]);
a = FOREACH s { f = FILTER b BY j > 2; d = DISTINCT b; o = ORDER b BY j; l = LIMIT b 9; n = FOREACH b GENERATE j; GENERATE id, f, d, o, l, n, COUNT(f); };
DUMP a;
