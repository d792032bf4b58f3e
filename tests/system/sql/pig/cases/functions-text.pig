t = LOAD 'texts.txt' USING PigStorage('|') AS (s:chararray);
a = FOREACH t GENERATE UPPER(s), LOWER(s), UCFIRST(LOWER(s)), LCFIRST(s), TRIM(s), LTRIM(s), RTRIM(s), CONCAT(s, '<', s);
DUMP a;
b = FOREACH t GENERATE SUBSTRING(s, 1, 3), SUBSTRING(s, 2, 100), SUBSTRING(s, 5, 2), SUBSTRING(s, -1, 2), INDEXOF(s, 'b'), INDEXOF(s, 'o', 5),
  INDEXOF(s, '', 100), LAST_INDEX_OF(s, 'l'), STARTSWITH(s, 'He'), ENDSWITH(s, 'b'), org.apache.pig.piggybank.evaluation.string.LENGTH(s);
DUMP b;
c = FOREACH t GENERATE REPLACE(s, '(l+)(o)?', '[$2$1]'), REPLACE(s, '\\s', ''), REGEX_EXTRACT(s, '(\\w+), (x)?', 1), REGEX_EXTRACT(s, '(\\w+), (x)?', 2),
  REGEX_EXTRACT(s, 'l+', 0), REGEX_EXTRACT(s, '(l)', 3), REGEX_EXTRACT_ALL(s, '(\\w+), (x)?(.*)'), REGEX_EXTRACT_ALL(s, '(l)'), REGEX_SEARCH(s, '([a-z])[a-z]');
DUMP c;
d = FOREACH t GENERATE STRSPLIT(s), STRSPLIT(s, 'l', 2), STRSPLIT(s, 'l', 1), STRSPLIT(s, '\\s', -1), STRSPLITTOBAG(s, 'o'), TOKENIZE(s), TOKENIZE(s, 'ßl') AS other;
DUMP d;
DEFINE Whole REGEX_EXTRACT('true');
known = FILTER t BY s IS NOT NULL;
e = FOREACH known GENERATE Whole(s, '(H.*)', 1), Whole(s, '(H)', 1), EqualsIgnoreCase(s, 'HELLO, world'), (s MATCHES 'a.*b|Hello' ? 1 : 0),
  SPRINTF('%5.2f|%-4d|%s|%,d', 1.005, 7, 1.5, 1234567L), org.apache.pig.piggybank.evaluation.string.SUBSTRING(s, 0, 1);
DUMP e;
