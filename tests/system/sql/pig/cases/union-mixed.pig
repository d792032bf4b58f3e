-- fails: line 4, column 14: UNION cannot put v: long and w: chararray into one field
l = LOAD 'left.txt' AS (k:chararray, n:int, v:long);
r = LOAD 'right.txt' AS (k:chararray, n:long, w:chararray);
a = UNION l, r;
DUMP a;
