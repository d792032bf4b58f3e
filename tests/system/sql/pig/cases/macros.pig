%declare least 2
IMPORT 'macros.macro';
IMPORT 'macros.macro';
DEFINE both(rows, word) RETURNS with, without {
  -- The caller has an alias of this name too.
  sized = FOREACH $rows GENERATE s, SIZE(s) AS n;
  SPLIT sized INTO $with IF s MATCHES '.*$word.*', $without OTHERWISE;
};
DEFINE paired(rows) RETURNS pairs {
  one = long_rows($rows, $0);
  two = long_rows($rows, s);
  joined = JOIN one BY s, two BY s;
  $pairs = FOREACH joined GENERATE one::s, two::s;
};
sized = LOAD 'texts.txt' USING PigStorage('|') AS (s:chararray);
yes, no = both(sized, 'll');
DUMP yes;
DUMP no;
DESCRIBE sized;
p = paired(yes);
DESCRIBE p;
DUMP p;
