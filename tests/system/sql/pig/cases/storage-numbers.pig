n = LOAD 'storage-numbers.txt' AS (b);
a = FOREACH n GENERATE b, (int)b AS int_of, (long)b AS long_of, (float)b AS float_of, (double)b AS double_of, (boolean)b AS boolean_of;
DUMP a;
c = LOAD 'storage-numbers.txt' AS (c:chararray);
d = FOREACH c GENERATE c, (int)c AS int_of, (long)c AS long_of, (float)c AS float_of, (double)c AS double_of;
DUMP d;
