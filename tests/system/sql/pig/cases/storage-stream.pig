DEFINE swap `tr , :` INPUT(stdin USING PigStreaming(',')) OUTPUT(stdout USING PigStreaming(':'));
f = LOAD 'floors.txt' AS (dept:chararray, floor:int);
a = STREAM f THROUGH swap AS (dept:chararray, floor:double);
DUMP a;
g = GROUP f ALL;
b = STREAM g THROUGH `cut -f 1`;
DUMP b;
