#!/usr/bin/env bash
# A script of the kind that lies in many people's folders: Hadoop's commands, options and names of properties. usage: script.sh FOLDER
set -euo pipefail
work=$1
trap '[ $? -eq 0 ] || [ ! -e "$work/script.log" ] || tail -n 40 "$work/script.log" >&2' EXIT
expect() { [ "$2" = "$3" ] || { echo "script: $1: found \"$2\", expected \"$3\"" >&2; exit 1; }; }

hadoop version | head -n 1 | grep -qE '^Hadoop [0-9]+\.[0-9]+\.[0-9]+$'
namenode=$(hdfs getconf -confKey fs.defaultFS)
hadoop fs -mkdir -p "$namenode/script/in"
printf 'b 1\na 2\nb 3\n' | hadoop fs -Ddfs.replication=1 -D dfs.blocksize=1048576 -put - /script/in/lines
expect "replicas and block size" "$(hdfs dfs -stat '%r %o' /script/in/lines)" "1 1048576"
expect "a listing by -fs" "$(hadoop fs -fs "$namenode" -ls -C /script/in)" /script/in/lines

# The address by a folder of Hadoop's files alone.
printf '<configuration><property><name>fs.defaultFS</name><value>%s</value></property></configuration>' "$namenode" >"$work/core-site.xml"
sed 's|</configuration>|<property><name>fs.trash.interval</name><value>60</value></property>&|' "$work/core-site.xml" >"$work/trash.xml"
expect "what a file says in vain" "$(hadoop fs -conf "$work/trash.xml" -ls -C /script 2>&1 | grep -c 'trash.xml: fs.trash.interval=60 cannot be obeyed')" 1
expect "HADOOP_CONF_DIR" "$(env -u TUSK_CONF HADOOP_CONF_DIR="$work" hdfs dfs -cat /script/in/lines | wc -l)" 3
expect "--config" "$(env -u TUSK_CONF hadoop --config "$work" fs -cat /script/in/lines | wc -l)" 3
hadoop fs -mkdir /script/open && hadoop fs -chmod 1777 /script/open
expect "HADOOP_USER_NAME" "$(HADOOP_USER_NAME=ann hadoop fs -touchz /script/open/file && hadoop fs -stat %u /script/open/file)" ann

hadoop jar "$HADOOP_HOME"/share/hadoop/tools/lib/hadoop-streaming*.jar -D mapred.reduce.tasks=1 -D mapred.job.name=script -input /script/in -output /script/out \
  -mapper 'cut -d " " -f 1' -reducer 'uniq -c' 2>"$work/script.log"
expect "the counts" "$(hadoop fs -cat /script/out/part-00000 | tr -s ' \t' ' ')" "$(printf ' 1 a \n 2 b ')"
job=$(sed -n 's/.* INFO mapreduce.Job: Running job: //p' "$work/script.log")
expect "a counter of its output" "$(grep -c 'Map input records=3' "$work/script.log")" 1
mapred job -status "$job" | grep -q SUCCEEDED
expect "its counter" "$(mapred job -counter "$job" org.apache.hadoop.mapreduce.TaskCounter MAP_INPUT_RECORDS)" 3

hadoop jar hadoop-mapreduce-examples-3.4.1.jar wordcount -D mapreduce.job.reduces=1 /script/in /script/words 2>>"$work/script.log"
expect "the example's words" "$(hadoop fs -cat '/script/words/part-r-*' | wc -l)" 5
hadoop distcp -update /script/words /script/copy >>"$work/script.log" 2>&1
expect "the copied words" "$(hadoop fs -cat '/script/copy/part-r-*' | wc -l)" 5
hadoop fs -rm -r -skipTrash /script >/dev/null
echo "script: Hadoop's commands did what it wanted"
