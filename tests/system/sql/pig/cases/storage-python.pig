REGISTER 'storage-functions.py' USING jython AS my;
f = LOAD 'floors.txt' AS (dept:chararray, floor:int);
a = FOREACH f GENERATE FLATTEN(my.halve(floor)), my.describe((dept, floor)), my.letters(dept), my.untyped(floor);
DUMP a;
