-- fails: two fields have the name k
l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
a = FOREACH l GENERATE k, (n > 1 ? k : 'x');
DUMP a;
