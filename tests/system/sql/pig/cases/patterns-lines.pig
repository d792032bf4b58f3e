a = LOAD 'patterns-lines.txt' USING org.apache.pig.piggybank.storage.CSVExcelStorage(',', 'YES_MULTILINE') AS (id, n:chararray);
r = FOREACH a GENERATE id, (n MATCHES '.*line.*' ? 1 : 0), (n MATCHES '.*(line|x)+' ? 1 : 0),
  (n MATCHES '[a-z]+.*[e\\]]' ? 1 : 0), (n MATCHES '.*line\\.?' ? 1 : 0),
  (n MATCHES '^.*line.*' ? 1 : 0), (n MATCHES '.*?line' ? 1 : 0),
  (n MATCHES '.*lin\\w' ? 1 : 0), (n MATCHES '(?i).*line' ? 1 : 0), (n MATCHES '(?s).*line' ? 1 : 0),
  (n MATCHES '.*lin[a[e]]' ? 1 : 0), (n MATCHES '.*lin[^x]' ? 1 : 0),
  (n MATCHES CONCAT('.*line', SUBSTRING(n, 0, 0)) ? 1 : 0),
  REGEX_EXTRACT_ALL(n, '.*(line).*');
DUMP r;
