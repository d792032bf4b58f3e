-- ordered
a = LOAD 'storage-people.txt' USING org.apache.pig.piggybank.storage.CSVExcelStorage(',', 'YES_MULTILINE', 'UNIX', 'SKIP_INPUT_HEADER')
    AS (id:int, name:chararray, note:chararray);
b = FOREACH a GENERATE id, name, (name IS NULL ? 1 : 0), note, (note IS NULL ? 1 : 0);
DUMP b;
rmf out-csv
STORE a INTO 'out-csv' USING org.apache.pig.piggybank.storage.CSVExcelStorage(';', 'YES_MULTILINE', 'NOCHANGE', 'WRITE_OUTPUT_HEADER');
cat out-csv
c = LOAD 'storage-people.txt' USING org.apache.pig.piggybank.storage.CSVLoader() AS (id:chararray, name:chararray, note:chararray);
d = FILTER c BY id == '1' OR id == '2' OR id == '5';
e = FOREACH d GENERATE id, name, (name IS NULL ? 1 : 0), note, (note IS NULL ? 1 : 0);
DUMP e;
rmf out-csv
