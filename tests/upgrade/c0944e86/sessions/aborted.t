Added: a bucket's owner can end an upload that another user has begun with the release.

  $ s3() { curl -sS -H "Authorization: AWS $1:unchecked" -H "Date: $(date -uR)" "${@:3}" "http://$SUBNET.254:9878/notes$2"; }
  $ tusk dfs -chown ann /buckets/notes; tusk dfs -chmod 777 /buckets/notes
  $ s3 ann '?uploads' | grep -oP '(?<=<Key>|<Initiator><ID>)[^<]*'
  unfinished
  dr.who
  $ upload=$(s3 ann '?uploads' | grep -oP '(?<=<UploadId>)[^<]*')
  $ for user in bob ann; do s3 $user "/unfinished?uploadId=$upload" -X DELETE -o /dev/null -w '%{http_code}\n'; done
  403
  204
  $ tusk dfs -test -e /buckets/notes/.tusk-uploads
  [1]
