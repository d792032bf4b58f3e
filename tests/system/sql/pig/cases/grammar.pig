%default n 2
%declare n 3
%default n 4
%declare longer '${n}0'
%declare path one-row.txt
/* A comment may name an $undefined parameter,
   and have a ' in it. */
x = load '$path' as s; -- So may $this one.
a = foreach x generate $n, $longer, '\$n', '--', 'it\'s \u0041\t|', 2L, .5, 1e2f, 1 - -2 * 3 % 4, (1), ('a', 2), (1 + 1), {(1), (2)}, -(2 + 3);
dump a
describe a
=> FOREACH (FILTER (LOAD 'one-row.txt' AS (s:chararray)) BY NOT(s IS NULL) AND s neq 'y' OR s IN ('a', 'b')) GENERATE s AS end, 1 AS rank:int;
b = FOREACH @ { t = CONCAT(end, end); GENERATE t, CASE rank WHEN 1 THEN 'one' ELSE 'more' END, CASE WHEN rank gt 1 THEN 1 END, rank.., ..end; }
c = b;
DUMP c;
