s = LOAD 'patterns.txt' USING TextLoader() AS (l:chararray);
r = FOREACH s GENERATE REPLACE(l, '\\b', '|'), REPLACE(l, '\\B(\\p{L})', '-\$1'), REPLACE(l, '\\bcole\\b', '_'),
  (l MATCHES '.*\\bcole\\b.*' ? 1 : 0), REPLACE(l, '\\W+', '_'), REPLACE(l, '\\\\b|\\Q\\b\\E', '_'), REGEX_EXTRACT(l, '(?iu)\\b(é\\w+)\\b', 1);
DUMP r;
