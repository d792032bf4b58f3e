n = LOAD 'doubles.txt' AS (x:double);
a = FOREACH n GENERATE ROUND(x), ROUND((float)x), CEIL(x), FLOOR(x), SQRT(x), ROUND_TO(x, 2), ROUND_TO(x, 0), ROUND_TO(x, -2);
DUMP a;
b = FOREACH n GENERATE ROUND_TO(x, 0, 0), ROUND_TO(x, 0, 1), ROUND_TO(x, 0, 2), ROUND_TO(x, 0, 3), ROUND_TO(x, 0, 4), ROUND_TO(x, 0, 5), ROUND_TO(x, 2, 5);
DUMP b;
small = FILTER n BY x < 10000;
c = FOREACH small GENERATE ABS(x), ABS((int)x), ABS((long)x), ABS((float)x), ROUND_TO((float)x, 1), (float)LOG(x), (float)EXP(x), (float)ASIN(x), (float)CBRT(x),
  (float)org.apache.pig.piggybank.evaluation.math.POW(x, 2), LOG10(x * 0), ABS(-2147483647 - 1);
DUMP c;
u = LOAD 'doubles.txt' AS (x);
d = FOREACH u GENERATE ABS(x), ROUND(x), FLOOR(x);
DUMP d;
