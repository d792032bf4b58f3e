a = LOAD 'storage-rows.txt' USING JsonLoader('id:int, name:chararray, at:(x:double, y:boolean), tags:{(t:chararray)}, more:map[]');
rmf out-json
STORE a INTO 'out-json' USING JsonStorage();
cat out-json/part-m-00000
b = LOAD 'out-json' USING JsonLoader();
DESCRIBE b;
c = FOREACH b GENERATE id, at, tags, more#'k';
DUMP c;
