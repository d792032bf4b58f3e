What the release stored, as its own programs showed it. This session changes nothing.

  $ . "$TESTDIR/functions.sh"

The gateway has taken away the write access that came with Ann's INSERT.

  $ is_narrow() { tusk dfs -getfattr -d /user/tusk/warehouse/shop/wishes | grep narrow_access; }; await is_narrow
  $ tusk dfs -getfacl -R /user/tusk/warehouse/shop/wishes | grep -o 'user:ann:...' | sort -u
  user:ann:r--
  user:ann:r-x
  $ sql -c "SELECT has_table_privilege('ann', 'shop.wishes', 'insert'), has_table_privilege('ann', 'shop.wishes', 'delete')"
  t|f

One stripe is in the NameNodes' image. The other is in their log, and has kept the block of a deleted file.

  $ for file in /archive/day{1,2,3} /cold/day{2,3}; do
  >   tusk dfs -cat $file | cmp - <(seq -f "day ${file: -1} of ${file%/*}, line %05g $(printf '%0200d' 0)" 300)
  > done
  $ tusk dfs -checksum '/archive/*' '/cold/*' | tr '\t' ' '
  /archive/day1 COMPOSITE-CRC32C bf38fefe
  /archive/day2 COMPOSITE-CRC32C 316940ff
  /archive/day3 COMPOSITE-CRC32C b7fdf8af
  /cold/day2 COMPOSITE-CRC32C 340f1caa
  /cold/day3 COMPOSITE-CRC32C 91aff557
  $ tusk ec status /archive
  Policy:            RS-3-2 (set on /archive)
  Stripes:           1
  Encoded:           203.03 KB
  Still replicated:  0 B
  Saved:             270.70 KB (1.67 stored bytes for each byte instead of 3.00)
  Safety:            the encoded data survives 2 more failures

Objects have their keys, ETags, types and metadata.

  $ s3() { curl -fsS "${@:2}" "http://$SUBNET.254:9878/notes$1"; }
  $ s3 '?list-type=2' | grep -oP '(?<=<Key>|<Size>)[^<]*' | paste -d ' ' - -
  2027/10:00.txt 6
  empty/ 0
  joined 7
  $ for key in 2027/10:00.txt joined; do s3 /$key -I | tr -d '\r' | grep -iE '^(etag|content-type|x-amz-meta)' | LC_ALL=C sort; s3 /$key; done
  Content-Type: text/plain
  ETag: "b1946ac92492d2347c6235b4d2611184"
  x-amz-meta-source: web
  hello
  Content-Type: text/csv
  ETag: "b1be893c7c1e382af9c45fc6f952522f-1"
  a,part
  $ s3 '?uploads' | grep -oP '(?<=<Key>)[^<]*'
  unfinished

Numerics keep their scales after an update, in arrays, in a continuous view and in row logs.

  $ sql -c 'SELECT * FROM prices WHERE id < 5 ORDER BY id' -c 'SELECT count(*), sum(price) FROM prices'
  1|19.90|{1.50,2.000}
  2|7.250|{}
  3|0.100|
  4|0.0|
  99|27.250
  $ sql -c 'SELECT * FROM market.by_price ORDER BY odd' -c 'SELECT * FROM offers ORDER BY price' -c 'SELECT price FROM market.dear ORDER BY rank'
  0|7.250|7.250
  1|20.000|19.90
  1.50
  2.000
  7
  5.10

The JobTrackers have the queues and the drain.

  $ tusk job queues | awk '/^(default|nightly|adhoc) / { print $1, $2, $3, $4 }'
  default 1 0 -
  nightly 3 1 -
  adhoc 1 0 2
  $ tusk job trackers | grep -i drain | cut -d ' ' -f 1
  node6
