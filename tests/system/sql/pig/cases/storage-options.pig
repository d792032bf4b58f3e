f = LOAD 'floors.txt' AS (dept:chararray, floor:int);
rmf out-options
STORE f INTO 'out-options/a' USING PigStorage('\u0001', '-schema');
STORE f INTO 'out-options/b.gz';
STORE f INTO 'out-options/c.bz2';
cat out-options/a/.pig_schema
sh echo
a = LOAD 'out-options/a' USING PigStorage('\\x01');
DESCRIBE a;
DUMP a;
n = LOAD 'out-options/a' USING PigStorage('\u0001', '-noschema');
DESCRIBE n;
t = LOAD 'out-options/{b,c}.*,floors.txt' USING PigStorage('\t', '-tagFile');
o = ORDER t BY $0, $1;
DUMP o;
rmf out-options
