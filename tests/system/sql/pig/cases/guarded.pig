d = LOAD 'days.txt' AS (k:chararray, day:chararray);
a = FOREACH (GROUP d BY k) {
  valid = FILTER d BY day != 'never';
  late = FILTER valid BY GetMonth(ToDate(day, 'yyyy-MM-dd')) > 1;
  months = FOREACH valid GENERATE GetMonth(ToDate(day, 'yyyy-MM-dd')) AS m;
  GENERATE group, COUNT(late), SUM(months.m);
};
DUMP a;
b = FILTER d BY day MATCHES '[0-9-]+';
c = FILTER b BY GetMonth(ToDate(day, 'yyyy-MM-dd')) > 1;
DUMP c;
e = FOREACH d GENERATE (day == 'never' ? 0 : GetMonth(ToDate(day, 'yyyy-MM-dd')));
DUMP e;
