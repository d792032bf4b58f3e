s = LOAD 'shapes.txt' AS (id:int, t:(i:int, c:chararray), b:{(j:int, u:chararray)}, m:map[]);
p = FILTER s BY id < 3;
a = FOREACH p { f = FILTER b BY j > 2 OR u == 'c'; d = DISTINCT b; o = ORDER b BY j DESC, u; l = LIMIT o 3; GENERATE id, f, d, l, COUNT(d), TOP(1, 0, b), DIFF(b, {(2, 'b'), (9, 'z')}); };
DUMP a;
a = FOREACH p { n = FOREACH b GENERATE j * 2, FLATTEN(TOKENIZE(CONCAT(u, ' x'))); x = CROSS b, n; GENERATE n, COUNT_STAR(x); };
DUMP a;
