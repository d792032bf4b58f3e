-- fails: line 3, column 24: the relation l is used as a scalar
l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
a = FOREACH l GENERATE l.v;
DUMP a;
