l = LOAD 'line.txt' AS (s:chararray);
a = FOREACH l GENERATE FLATTEN(STRSPLIT(s, ' ', 2)) AS (x:chararray, y:chararray), 1;
DUMP a;
a = FOREACH l GENERATE FLATTEN(STRSPLIT(s, ' ')), 1;
DUMP a;
a = FOREACH l GENERATE STRSPLIT(s, ' ').$1, SIZE(STRSPLIT(s, ' '));
DUMP a;
