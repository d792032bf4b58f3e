a = LOAD 'baskets.txt' USING PigStorage(',');
b = FOREACH a GENERATE $0, TOBAG($1..);
DUMP b;
c = FOREACH a GENERATE FLATTEN(TOBAG(*));
d = FOREACH (GROUP c BY $0) GENERATE group, COUNT_STAR(c);
DUMP d;
e = FOREACH a GENERATE TOBAG($1..) AS items;
f = FOREACH e { pairs = CROSS items, items; GENERATE FLATTEN(pairs) AS (p, q); }
g = FILTER f BY p < q;
DUMP g;
