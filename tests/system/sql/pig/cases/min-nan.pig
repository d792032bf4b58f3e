a = LOAD 'min-nan.txt' AS (k, u);
b = FOREACH a GENERATE k, u, (double)u AS d, (float)u AS f;
g = GROUP b BY k;
r = FOREACH g { once = DISTINCT b.d; GENERATE group, MIN(b.d), MIN(b.f), MIN(b.u), MIN(once), MAX(b.d); };
DUMP r;
l = FOREACH b GENERATE MIN(TOBAG(d, 0.5));
DUMP l;
