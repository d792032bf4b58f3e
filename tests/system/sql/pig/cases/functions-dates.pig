l = LOAD 'datetimes.txt' AS (s:chararray);
t = FOREACH l GENERATE s, ToDate(s) AS t;
a = FOREACH t GENERATE t, GetYear(t), GetMonth(t), GetDay(t), GetHour(t), GetMinute(t), GetSecond(t), GetMilliSecond(t), GetWeek(t), GetWeekYear(t),
  ToUnixTime(t), ToMilliSeconds(t), ToDate(ToMilliSeconds(t));
DUMP a;
b = FOREACH t GENERATE ToString(t), ToString(t, 'yy YYYY x w D e E EEEE M MM MMM MMMM d dd'), ToString(t, 'a h hh K k H m s S SSSS Z ZZ ZZZ z G \'at\' \'\'');
DUMP b;
c = FOREACH t GENERATE AddDuration(t, 'P1Y1M'), AddDuration(t, 'P1W2DT3H4M5.25S'), SubtractDuration(t, 'P1M'), AddDuration(t, 'P-1D');
DUMP c;
d = FOREACH t { o = ToDate('2020-02-29T12:00:00Z');
  GENERATE YearsBetween(t, o), MonthsBetween(t, o), MonthsBetween(o, t), WeeksBetween(t, o), DaysBetween(t, o), HoursBetween(t, o), MinutesBetween(t, o),
    SecondsBetween(t, o), MilliSecondsBetween(t, o); };
DUMP d;
x = LOAD 'one-row.txt';
e = FOREACH x GENERATE ToDate('1/2/2020 3:04', 'MM/dd/yyyy HH:mm'), ToDate('20200102', 'yyyyMMdd'), ToDate('10/oct/2000:13:55:36 -0700', 'dd/MMM/yyyy:HH:mm:ss Z'),
  ToDate('12:30 am', 'hh:mm a'), ToDate('February 29', 'MMM dd'), ToDate('31.12.19 1.5', 'dd.MM.yy s.SSS'), ToDate('Mon 2020-01-02', 'EEE yyyy-MM-dd'),
  ToDate('Thu Jul 02 10:00:00 PDT 2020', 'EEE MMM dd HH:mm:ss z yyyy'), ToDate('2020 60', 'yyyy D');
DUMP e;
f = FOREACH x GENERATE ToDate('2021-10-31 02:30', 'yyyy-MM-dd HH:mm', 'Europe/Berlin'), ToDate('2021-01-01', 'yyyy-MM-dd', '-08:00'),
  AddDuration(ToDate('2021-03-27 02:30', 'yyyy-MM-dd HH:mm', 'Europe/Berlin'), 'P1D'),
  AddDuration(ToDate('2021-03-27 12:00', 'yyyy-MM-dd HH:mm', 'Europe/Berlin'), 'PT24H');
DUMP f;
DEFINE ToWeek org.apache.pig.piggybank.evaluation.datetime.truncate.ISOToWeek();
DEFINE ToHour org.apache.pig.piggybank.evaluation.datetime.truncate.ISOToHour();
DEFINE ToUnix org.apache.pig.piggybank.evaluation.datetime.convert.ISOToUnix();
DEFINE Days org.apache.pig.piggybank.evaluation.datetime.diff.ISODaysBetween();
g = FOREACH t { i = ToString(t); GENERATE ToWeek(i), ToHour(i), ToUnix(i), Days(i, '2020-01-01T00:00:00Z'); };
DUMP g;
