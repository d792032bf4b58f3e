// Topics by Kafka's own Java client: writes events and reads what is committed. One command a line of the input, one answer each: "ok", or "failed: ...".
//
//   create TOPIC PARTITIONS                   grow TOPIC PARTITIONS
//   delete TOPIC                              forget TOPIC PARTITION OFFSET     removes the records before it, as retention does
//   limited TOPIC BYTES                       creates a topic with that max.message.bytes
//   transactions PREFIX                       prints the transactional ids that begin so
//   write TOPIC FIRST COUNT A_SECOND          numbers, with keys; every tenth transaction is aborted
//   read TOPIC FILE                           with isolation.level=read_committed: a line for each record: PARTITION KEY VALUE, with tabs
//   settle TOPIC                              waits until no transaction is open
//   send TOPIC FILE                           each line a value, or a key, a tab and a value, which are null if empty
//   time IN OUT COUNT A_SECOND                writes into one topic, and prints in ms how long after that each record came out of the other
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Topics {
  static final int KEYS = 97;
  final String servers;

  Topics(String servers) {
    this.servers = servers;
  }

  public static void main(String[] arguments) throws Exception {
    var topics = new Topics(arguments[0]);
    var in = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = in.readLine()) != null; ) {
      try {
        topics.obey(line.split(" "));
        System.out.println("ok");
      } catch (Exception error) {
        System.out.println("failed: " + error);
      }
    }
  }

  void obey(String[] words) throws Exception {
    var topic = words[1];
    if (words[0].equals("write")) {
      write(topic, Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]));
      return;
    }
    if (words[0].equals("time")) {
      time(topic, words[2], Integer.parseInt(words[3]), Integer.parseInt(words[4]));
      return;
    }
    if (words[0].equals("send")) {
      send(topic, words[2]);
      return;
    }
    if (words[0].equals("settle")) {
      settle(topic);
      return;
    }
    if (words[0].equals("read")) {
      read(topic, words[2]);
      return;
    }
    try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      switch (words[0]) {
        case "create" -> admin.createTopics(List.of(new NewTopic(topic, Integer.parseInt(words[2]), (short) 1))).all().get();
        case "limited" -> {
          var limited = new NewTopic(topic, 1, (short) 1).configs(Map.of("max.message.bytes", words[2]));
          admin.createTopics(List.of(limited)).all().get();
        }
        case "transactions" -> {
          for (var listing : admin.listTransactions().all().get()) {
            if (listing.transactionalId().startsWith(topic)) System.out.println(listing.transactionalId());
          }
        }
        case "grow" -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(Integer.parseInt(words[2])))).all().get();
        case "delete" -> admin.deleteTopics(List.of(topic)).all().get();
        case "forget" -> {
          var partition = new TopicPartition(topic, Integer.parseInt(words[2]));
          admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(Long.parseLong(words[3])))).all().get();
        }
        default -> throw new IllegalArgumentException("unknown command " + words[0]);
      }
    }
  }

  // A server may die and come back meanwhile: the client tries again, and where it gives up, so does this.
  void write(String topic, long first, long count, long aSecond) throws Exception {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers, "transactional.id", "writer-of-" + topic, "linger.ms", 1, "reconnect.backoff.max.ms", 200);
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      var begin = System.nanoTime();
      var inTransaction = Math.max(50, aSecond / 1000);
      var transaction = 0;
      for (long next = first; next < first + count; ) {
        var aborts = ++transaction % 10 == 0;
        var end = Math.min(first + count, next + inTransaction);
        producer.beginTransaction();
        for (long number = next; number < end; ++number) {
          producer.send(new ProducerRecord<>(topic, "key " + number % KEYS, aborts ? "aborted" : Long.toString(number)));
        }
        if (aborts) {
          producer.flush();
          producer.abortTransaction();
        } else {
          commit(producer);
          next = end;
        }
        var due = begin + (next - first) * 1_000_000_000L / aSecond;
        Thread.sleep(Math.max(0, (due - System.nanoTime()) / 1_000_000));
      }
    }
    settle(topic);
  }

  // The broker answers a commit before it writes the markers that let readers pass.
  void settle(String topic) throws Exception {
    try (var all = consumer("read_uncommitted"); var committed = consumer("read_committed")) {
      var partitions = partitionsOf(all, topic);
      for (var tries = 0; !committed.endOffsets(partitions).equals(all.endOffsets(partitions)); ++tries) {
        if (tries == 3000) throw new IllegalStateException("a transaction stays open in " + topic);
        Thread.sleep(20);
      }
    }
  }

  KafkaConsumer<String, String> consumer(String isolation) {
    Map<String, Object> settings = Map.of("bootstrap.servers", servers, "isolation.level", isolation);
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  void send(String topic, String file) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", servers);
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        var lines = Files.lines(Path.of(file))) {
      lines.map(line -> line.split("\t", 2)).forEach(parts -> producer.send(parts.length == 1
          ? new ProducerRecord<>(topic, parts[0])
          : new ProducerRecord<>(topic, parts[0].isEmpty() ? null : parts[0], parts[1].isEmpty() ? null : parts[1])));
    }
  }

  void time(String in, String out, int count, int aSecond) throws Exception {
    var writer = new Thread(() -> {
      Map<String, Object> writing = Map.of("bootstrap.servers", servers);
      try (var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
        for (var i = 0; i < count; ++i) {
          producer.send(new ProducerRecord<>(in, "key " + i % KEYS, Long.toString(System.nanoTime())));
          Thread.sleep(1000 / aSecond);
        }
      } catch (InterruptedException end) {
        return;
      }
    });
    try (var consumer = consumer("read_committed")) {
      var partitions = partitionsOf(consumer, out);
      consumer.assign(partitions);
      consumer.seekToEnd(partitions);
      for (var partition : partitions) consumer.position(partition);
      writer.start();
      var times = new ArrayList<Double>();
      while (times.size() < count) {
        for (var record : consumer.poll(Duration.ofMillis(100))) times.add((System.nanoTime() - Long.parseLong(record.value())) / 1e6);
      }
      Collections.sort(times);
      System.out.printf("%d records a second: median %.1f ms, 99th percentile %.1f ms%n", aSecond, times.get(count / 2), times.get(count * 99 / 100));
    }
  }

  static List<TopicPartition> partitionsOf(KafkaConsumer<String, String> consumer, String topic) {
    return consumer.partitionsFor(topic).stream().map(one -> new TopicPartition(topic, one.partition())).toList();
  }

  static void commit(KafkaProducer<String, String> producer) {
    while (true) {
      try {
        producer.commitTransaction();
        return;
      } catch (TimeoutException again) {
        System.err.println(again);
      }
    }
  }

  void read(String topic, String file) throws Exception {
    try (var consumer = consumer("read_committed"); var out = new PrintWriter(file)) {
      var partitions = partitionsOf(consumer, topic);
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
        for (var record : consumer.poll(Duration.ofMillis(100))) {
          out.println(record.partition() + "\t" + record.key() + "\t" + record.value());
        }
      }
    }
  }
}
