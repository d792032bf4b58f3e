a = LOAD 'floors.txt' AS (Desc: chararray, order:int);
DESCRIBE a;
b = FOREACH a GENERATE $0, ($1 > 1 ? null:$1) AS limit:int;
DUMP b;
