A new cluster has the encoded files, the objects' bytes and the numerics of the release's encrypted backup.

  $ . "$TESTDIR/functions.sh"
  $ tusk dfs -checksum '/archive/*' '/cold/*' | tr '\t' ' '
  /archive/day1 COMPOSITE-CRC32C bf38fefe
  /archive/day2 COMPOSITE-CRC32C 316940ff
  /archive/day3 COMPOSITE-CRC32C b7fdf8af
  /cold/day2 COMPOSITE-CRC32C 340f1caa
  /cold/day3 COMPOSITE-CRC32C 91aff557
  $ tusk dfs -cat '/buckets/notes/2027/*' /buckets/notes/joined
  hello
  a,part
  $ sql -c 'SELECT * FROM prices WHERE id < 5 ORDER BY id' -c 'SELECT * FROM market.by_price ORDER BY odd' -c 'SELECT * FROM offers ORDER BY price'
  1|19.90|{1.50,2.000}
  2|7.250|{}
  3|0.100|
  4|0.0|
  0|7.250|7.250
  1|20.000|19.90
  1.50
  2.000

Corrected: the release gave restored objects another ETag and no metadata.

  $ for key in 2027/10:00.txt joined; do curl -fsSI "http://$SUBNET.254:9878/notes/$key" | tr -d '\r' | grep -iE '^(etag|x-amz-meta)' | LC_ALL=C sort; done
  ETag: "b1946ac92492d2347c6235b4d2611184"
  x-amz-meta-source: web
  ETag: "b1be893c7c1e382af9c45fc6f952522f-1"
