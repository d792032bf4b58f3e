import com.google.api.core.ApiFuture;
import com.google.api.core.ApiFutures;
import com.google.cloud.bigquery.storage.v1.AppendRowsRequest.MissingValueInterpretation;
import com.google.cloud.bigquery.storage.v1.AppendRowsResponse;
import com.google.cloud.bigquery.storage.v1.BatchCommitWriteStreamsRequest;
import com.google.cloud.bigquery.storage.v1.Exceptions;
import com.google.cloud.bigquery.storage.v1.FlushRowsRequest;
import com.google.cloud.bigquery.storage.v1.JsonStreamWriter;
import com.google.cloud.bigquery.storage.v1.ProtoRows;
import com.google.cloud.bigquery.storage.v1.ProtoSchemaConverter;
import com.google.cloud.bigquery.storage.v1.ReadSession;
import com.google.cloud.bigquery.storage.v1.RowError;
import com.google.cloud.bigquery.storage.v1.StreamWriter;
import com.google.cloud.bigquery.storage.v1.TableName;
import com.google.cloud.bigquery.storage.v1.WriteStream;
import com.google.protobuf.ByteString;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.json.JSONArray;
import org.json.JSONObject;

/** Google's library for Java, used as its samples use it. */
public class Samples extends Harness {
  static JSONArray rows(int first, int count) {
    JSONArray rows = new JSONArray();
    for (int n = first; n < first + count; ++n) rows.put(new JSONObject().put("n", n).put("note", "row"));
    return rows;
  }

  static String create(TableName table, WriteStream.Type type) {
    return client.createWriteStream(table, WriteStream.newBuilder().setType(type).build()).getName();
  }

  static JsonStreamWriter.Builder writer(Object streamOrTable) {
    return JsonStreamWriter.newBuilder(streamOrTable.toString(), client);
  }

  static <T> T await(ApiFuture<T> future) throws Exception {
    return future.get(60, TimeUnit.SECONDS);
  }

  static <T> T errorOf(ApiFuture<AppendRowsResponse> future, Class<T> kind) throws Exception {
    try {
      throw new AssertionError("answered with " + await(future) + ", expected " + kind.getSimpleName());
    } catch (ExecutionException error) {
      if (!kind.isInstance(error.getCause())) throw error;
      return kind.cast(error.getCause());
    }
  }

  static void kindsOfStreams() {
    check("rows of the default stream are read at once, also compressed ones", () -> {
      TableName table = table();
      try (JsonStreamWriter plain = writer(table).build(); JsonStreamWriter compressing = writer(table).setCompressorName("gzip").build()) {
        List<ApiFuture<AppendRowsResponse>> replies = new ArrayList<>();
        for (int first = 0; first < 100; first += 10) replies.add((first < 50 ? plain : compressing).append(rows(first, 10)));
        await(ApiFutures.allAsList(replies));
        expectRows(table, 100);
      }
    });

    check("offsets give each row once, and their errors have the numbers", () -> {
      TableName table = table();
      String stream = create(table, WriteStream.Type.COMMITTED);
      try (JsonStreamWriter writer = writer(stream).build()) {
        await(writer.append(rows(0, 3), 0));
        var low = errorOf(writer.append(rows(1, 3), 1), Exceptions.OffsetAlreadyExists.class);
        var high = errorOf(writer.append(rows(5, 1), 5), Exceptions.OffsetOutOfRange.class);
        expect("offsets", List.of(low.getExpectedOffset(), low.getActualOffset(), high.getExpectedOffset(), high.getActualOffset()), List.of(3L, 1L, 3L, 5L));
        expect("offset", await(writer.append(rows(3, 2), 3)).getAppendResult().getOffset().getValue(), 3L);
        expect("row count", client.finalizeWriteStream(stream).getRowCount(), 5L);
        expect("stream", errorOf(writer.append(rows(5, 1), 5), Exceptions.StreamFinalizedException.class).getStreamName(), stream);
      }
      expectRows(table, 5);
    });

    check("pending streams are committed together", () -> {
      TableName table = table();
      var commit = BatchCommitWriteStreamsRequest.newBuilder().setParent(table.toString());
      for (int first : List.of(0, 4)) {
        String stream = create(table, WriteStream.Type.PENDING);
        try (JsonStreamWriter writer = writer(stream).build()) {
          await(ApiFutures.allAsList(List.of(writer.append(rows(first, 2), 0), writer.append(rows(first + 2, 2), 2))));
        }
        expect("row count", client.finalizeWriteStream(stream).getRowCount(), 4L);
        commit.addWriteStreams(stream);
      }
      expectRows(table, 0);
      expect("it has a commit time", client.batchCommitWriteStreams(commit.build()).hasCommitTime(), true);
      expectRows(table, 8);
    });

    check("a buffered stream shows what is flushed", () -> {
      TableName table = table();
      String stream = create(table, WriteStream.Type.BUFFERED);
      try (JsonStreamWriter writer = writer(stream).build()) {
        await(writer.append(rows(0, 5)));
      }
      expect("offset", client.flushRows(FlushRowsRequest.newBuilder().setWriteStream(stream).setOffset(Int64Value.of(2)).build()).getOffset(), 2L);
      expectRows(table, 3);
    });
  }

  static void values() {
    check("the JSON writer writes all types", () -> {
      record Column(String name, String type, Object value, String text) {}
      List<Column> columns = List.of(new Column("n", "bigint", Long.MIN_VALUE, "-9223372036854775808"), new Column("good", "boolean", true, "t"),
          new Column("small", "smallint", -7, "-7"), new Column("share", "double precision", 0.1, "0.1"), new Column("userName", "text", "Zoë", "Zoë"),
          new Column("raw", "bytea", ByteString.fromHex("00ff"), "\\x00ff"), new Column("day", "date", "2024-02-29", "2024-02-29"),
          new Column("clock", "time", "18:00:01.000002", "18:00:01.000002"), new Column("changed", "timestamp", "2024-02-29T12:30:01.123456", "2024-02-29 12:30:01.123456"),
          new Column("seen", "timestamptz", "2024-02-29 13:30:01.123456+01:00", "2024-02-29 12:30:01.123456+00"), new Column("price", "numeric(10,2)", "-12.5", "-12.50"),
          new Column("fine", "numeric(38,18)", "-1.000000000000000001", "-1.000000000000000001"), new Column("doc", "json", "{\"a\": 1}", "{\"a\": 1}"),
          new Column("span", "interval", "1-2 3 4:5:6", "1 year 2 mons 3 days 04:05:06"), new Column("tags", "text[]", new JSONArray(List.of("a", "b")), "{a,b}"),
          new Column("prices", "numeric(10,2)[]", new JSONArray(List.of("1.5", "0")), "{1.50,0.00}"), new Column("größe-1", "text", "odd name", "odd name"));
      TableName table = table(columns.stream().map(column -> '"' + column.name + "\" " + column.type).collect(Collectors.joining(", ", "(", ")")));
      JSONObject row = new JSONObject();
      columns.forEach(column -> row.put(column.name, column.value));
      try (JsonStreamWriter writer = writer(table).build()) {
        await(writer.append(new JSONArray().put(row)));
      }
      expect("the row", select(table, "*"), columns.stream().map(Column::text).toList());
    });

    check("the JSON writer writes structs and ranges", () -> {
      TableName table = table("AS SELECT 1::bigint AS n, struct_pack(city := 'x'::text, stops := ARRAY[struct_pack(km := 1::bigint)]) AS place,"
          + " struct_pack(start := DATE '2020-01-01', \"end\" := DATE '2020-01-01') AS stay WHERE false");
      try (JsonStreamWriter writer = writer(table).build()) {
        await(writer.append(new JSONArray("[{n: 0, place: {city: Ulm, stops: [{km: 1}, {km: 2}]}, stay: {start: '2024-02-29'}}]")));
      }
      expect("the row", select(table, "to_json(place), (stay).start, (stay).\"end\""),
          Arrays.asList("{\"city\":\"Ulm\",\"stops\":[{\"km\":1},{\"km\":2}]}", "2024-02-29", null));
    });

    check("compiled messages with an enumeration and well-known types are written as the library describes them", () -> {
      TableName table = table("(index bigint, code text, message text, snapshot_time timestamptz, \"offset\" bigint)");
      for (Message row : List.<Message>of(RowError.newBuilder().setCode(RowError.RowErrorCode.FIELDS_ERROR).build(),
          ReadSession.TableModifiers.newBuilder().setSnapshotTime(Timestamp.newBuilder().setSeconds(1)).build(),
          AppendRowsResponse.AppendResult.newBuilder().setOffset(Int64Value.of(7)).build())) {
        try (StreamWriter writer = StreamWriter.newBuilder(table + "/_default", client).setWriterSchema(ProtoSchemaConverter.convert(row.getDescriptorForType())).build()) {
          await(writer.append(ProtoRows.newBuilder().addSerializedRows(row.toByteString()).build()));
        }
      }
      expect("values", sql("SELECT max(code), max(snapshot_time), max(\"offset\") FROM " + table.getTable()), List.of("FIELDS_ERROR", "1970-01-01 00:00:01+00", "7"));
    });

    check("bad rows are listed, and the others are sent again", () -> {
      TableName table = table();
      try (JsonStreamWriter writer = writer(create(table, WriteStream.Type.COMMITTED)).build()) {
        JSONArray rows = rows(0, 2).put(new JSONObject().put("n", 2).put("note", "eleven long"));
        expect("bad rows", errorOf(writer.append(rows, 0), Exceptions.AppendSerializationError.class).getRowIndexToErrorMessage().keySet(), Set.of(2));
        rows.remove(2);
        await(writer.append(rows, 0));
      }
      expectRows(table, 2);
    });

    check("missing values get defaults if the writer says so", () -> {
      TableName table = table("(n bigint, note text DEFAULT 'none')");
      try (JsonStreamWriter writer = writer(table).setDefaultMissingValueInterpretation(MissingValueInterpretation.DEFAULT_VALUE).build()) {
        await(writer.append(new JSONArray("[{n: 0}, {n: 1, note: some}]")));
      }
      expect("notes", select(table, "note"), List.of("none", "some"));
    });
  }

  static void changes() {
    check("the JSON writer is told of a new column and fills it", () -> {
      TableName table = table();
      int n = 0;
      try (JsonStreamWriter writer = writer(create(table, WriteStream.Type.COMMITTED)).build()) {
        await(writer.append(rows(n, 1), n++));
        sql("ALTER TABLE " + table.getTable() + " ADD COLUMN size integer");
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10); writer.getDescriptor().findFieldByName("size") == null; ++n) {
          expect("the writer has the column within 10 seconds", System.nanoTime() < end, true);
          await(writer.append(rows(n, 1), n));
        }
        await(writer.append(new JSONArray().put(new JSONObject().put("n", n).put("size", 7)), n));
      }
      expectRows(table, n + 1);
      expect("sizes", sql("SELECT n, size FROM " + table.getTable() + " WHERE size IS NOT NULL"), List.of(String.valueOf(n), "7"));
    });

    check("the JSON writer asks for the schema again when a row has a field that it does not know", () -> {
      TableName table = table();
      try (JsonStreamWriter writer = writer(table).build()) {
        await(writer.append(rows(0, 1)));
        sql("ALTER TABLE " + table.getTable() + " ADD COLUMN size integer");
        await(writer.append(new JSONArray("[{n: 1, size: 7}]")));
      }
      expect("sizes", select(table, "size"), Arrays.asList(null, "7"));
    });

    check("writers of several tables share the connections of a pool", () -> {
      List<TableName> tables = new ArrayList<>();
      List<JsonStreamWriter> writers = new ArrayList<>();
      for (int number = 0; number < 6; ++number) {
        tables.add(number % 2 == 0 ? table() : table("(note text, other date, n integer)"));
        writers.add(writer(tables.get(number)).setEnableConnectionPool(true).build());
      }
      List<ApiFuture<AppendRowsResponse>> replies = new ArrayList<>();
      for (int first = 0; first < 50; first += 5) {
        for (JsonStreamWriter writer : writers) replies.add(writer.append(rows(first, 5)));
      }
      await(ApiFutures.allAsList(replies));
      writers.forEach(JsonStreamWriter::close);
      for (TableName table : tables) expectRows(table, 50);
    });

    check("a writer sends again what a killed server has not answered, and each row is there once", () -> {
      TableName table = table();
      try (JsonStreamWriter writer = writer(create(table, WriteStream.Type.COMMITTED)).build()) {
        await(writer.append(rows(0, 2), 0));
        List<ApiFuture<AppendRowsResponse>> replies = new ArrayList<>();
        for (int first = 2; first < 600; first += 2) {
          replies.add(writer.append(rows(first, 2), first));
          if (first == 500) restartServer();
        }
        for (ApiFuture<AppendRowsResponse> reply : replies) {
          try {
            await(reply);
          } catch (ExecutionException error) {
            if (!(error.getCause() instanceof Exceptions.OffsetAlreadyExists)) throw error;
          }
        }
      }
      expectRows(table, 600);
    });
  }

  public static void main(String[] arguments) {
    kindsOfStreams();
    values();
    changes();
    System.exit(0);
  }
}
