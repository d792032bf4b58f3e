s = LOAD 'patterns.txt' USING TextLoader() AS (l:chararray);
r = FOREACH s GENERATE (l MATCHES '(?i).*école.*' ? 1 : 0), (l MATCHES '(?iu).*école.*' ? 1 : 0), REPLACE(l, '(?i)İ|SS', '_'),
  REPLACE(l, '(?i)é+C', '_'), REPLACE(l, '(?i)[a-eé]+', '_'), REPLACE(l, '(?i)[^a-eé]', '_'), REPLACE(l, '(?iu)[a-eé]+', '_'),
  REPLACE(l, '(?i)\\Qéc\\E', '_'), REPLACE(l, '(?i)\\xe9c', '_'), REPLACE(l, '(?i)(?<=é)c', '_'), REPLACE(l, '(?iu:é)c', '_'),
  REPLACE(l, '(?u)((?i)é)c', '_'), REPLACE(l, '(?iu)(?-u)éc', '_'), REPLACE(l, '(?i)((?u)x)|éc', '_'),
  REGEX_EXTRACT(l, '(?iu)(é)(c)', 2), STRSPLIT(l, '(?i)é');
DUMP r;
