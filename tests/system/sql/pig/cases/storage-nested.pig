-- ordered
a = LOAD 'storage-nested.txt' AS (t:(n:int, s:chararray), b:{(n:int, s:chararray)}, m:map[int], u:map[], d:datetime);
DUMP a;
rmf out-nested
STORE a INTO 'out-nested' USING PigStorage('|');
cat out-nested
b = LOAD 'storage-nested.txt' AS (t:tuple(), b:bag{});
DUMP b;
rmf out-nested
