REGISTER 'functions.py' USING jython AS my;
f = LOAD 'floors.txt' AS (dept:chararray, floor:int);
a = FOREACH f GENERATE my.third(floor), my.third((float)floor * 0.1f) AS y;
DUMP a;
