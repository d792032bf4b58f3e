// What a tablet server reads from HBase's Java client. The first byte chooses between a whole connection and one request.
#include "common/base/byte_codec.h"
#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/hbase/rpc/mutations.h"
#include "tablets/hbase/rpc/query.h"
#include "tablets/hbase/rpc/regions.h"
#include "tablets/hbase/rpc/schemas.h"
#include "tablets/hbase/rpc/session.h"
#include "tests/fuzz/protocol_driver.h"
#include "tests/fuzz/seeds.h"

namespace tusk::tablets::hbase {
namespace {

const std::shared_ptr<const Table>& ExampleTable() {
  static const auto table = [] {
    admin::Table definition;
    (*definition.mutable_column_families())["f"].mutable_gc_rule()->set_max_num_versions(2);
    return std::make_shared<const Table>("id", NewTableRecord("t", definition).value());
  }();
  return table;
}

RowView ExampleRow() { return {"ab", {{"f", "x", 2000, "12345678"}, {"f", "x", 1000, "1"}, {"f", "y", 0, ""}}}; }

Status CheckScan(std::string_view bytes) {
  TUSK_ASSIGN(const auto scan, Decode<pb::Scan>(bytes));
  CHECK(scan.start_row().starts_with(RegionKey::Parse(scan.start_row()).table));
  TUSK_ASSIGN(Query query, Query::Of(*ExampleTable(), scan));
  RowView row = ExampleRow();
  for (const KeyRange& range : query.RowsWithin(BoundsOf(scan)))
    CHECK(!range.Contains(row.key) || BoundsOf(scan).Contains(row.key));
  RowBuffer matches;
  query.matcher().SendTo(&matches);
  TUSK_TRY(VisitRow(row, query.matcher()));
  CHECK_LE(matches.size(), row.cells.size());
  return OkStatus();
}

// The region's name stands for the block of cells.
Status CheckMutate(std::string_view bytes) {
  TUSK_ASSIGN(const auto request, Decode<pb::MutateRequest>(bytes));
  std::string_view block = request.region().name();
  TUSK_ASSIGN(const std::vector<KeyValue> cells, TakeCells(request.mutation(), &block));
  wire::RowChange change;
  TUSK_TRY(AddMutation(*ExampleTable(), request.mutation(), cells, request.nonce_group(), &change));
  TUSK_ASSIGN(const RowTest test, AddCondition(ExampleTable(), request.condition(), &change));
  return test([](CellVisitor& visitor) { return VisitRow(ExampleRow(), visitor).status(); }).status();
}

Status CheckSchema(std::string_view bytes) {
  TUSK_ASSIGN(const auto schema, Decode<pb::TableSchema>(bytes));
  TUSK_ASSIGN(const wire::TableRecord changed, WithSchema(ExampleTable()->record(), schema));
  CHECK_EQ(SchemaOf(changed).families_size(), schema.families_size());
  return CheckTableName(schema.table());
}

Task<Status> Echo(RpcCall* call) {
  call->reply = call->request;
  co_return call->method == "Get" ? OkStatus() : InvalidArgument(call->method);
}

Status CheckConnection(std::string_view bytes) {
  static const RpcOptions options{.handler = Echo, .principal = "hbase"};
  const auto open = [](serve::Link link) { return RpcSession::Open(std::move(link), options); };
  return fuzz::Converse(open, bytes, 1 + bytes.size() % 50).ends_with("hello") ? OkStatus() : NotFound("no echo");
}

Status Check(std::string_view input) {
  constexpr std::array kChecks{CheckConnection, CheckScan, CheckMutate, CheckSchema};
  return kChecks.at(static_cast<uint8_t>(input[0]) % kChecks.size())(input.substr(1));
}

std::string Field(int number, const std::string& bytes) {
  ByteWriter text;
  text.Text(bytes);
  return std::string(1, static_cast<char>(number * 8 + 2)).append(text.view());
}

std::string Framed(const std::string& bytes) {
  std::string frame;
  AppendBigEndian32(static_cast<uint32_t>(bytes.size()), &frame);
  return frame + bytes;
}

std::string Named(const std::string& name, const std::string& bytes) {
  return Field(1, "org.apache.hadoop.hbase.filter." + name) + Field(2, bytes);
}

}  // namespace
}  // namespace tusk::tablets::hbase

std::vector<std::string> tusk::fuzz::Seeds() {
  using namespace tablets::hbase;
  const std::string preamble("HBas\0", 5), operand = Field(1, Field(1, "12345678"));
  const std::string calls = Framed(Field(1, Field(1, "ann")) + Field(3, "org.apache.hadoop.hbase.codec.KeyValueCodec")) +
                            Framed("\7" + Field(3, "Get") + "\x20\1\5hello");
  std::string cells;
  for (const tablets::Cell& cell : ExampleRow().cells) AppendCell(ExampleRow().key, cell, &cells);
  std::vector<std::string> seeds = {
      "0" + preamble + "P" + calls, "0Securi" + preamble + "Q" + Framed("token") + calls,
      "2" + Field(1, Field(2, cells)) + Field(2, Field(1, "ab") + "\x10\2\x40\3") +
          Field(3, Field(1, "ab") + Field(2, "f") + Field(3, "x") + "\x20\2" + Field(5, Named("LongComparator", operand))),
      "3" + SchemaOf(ExampleTable()->record()).SerializeAsString()};
  const auto of_values = [](const std::string& comparator) {
    return Named("ValueFilter", Field(1, "\x08\2" + Field(2, comparator)));
  };
  for (const std::string& filter :
       {Named("FuzzyRowFilter", Field(1, Field(1, "ab") + Field(2, "\xff\2"))), Named("ColumnPaginationFilter", "\x08\1\x10\1"),
        Named("MultiRowRangeFilter", Field(1, Field(1, "a") + "\x10\1" + Field(3, "b")) + Field(1, Field(1, "aa"))),
        of_values(Named("BitComparator", operand + "\x10\1")),
        Named("SkipFilter",
              Field(1, of_values(Named("RegexStringComparator", Field(1, "^1.*") + "\x10\x20" + Field(3, "UTF-8")))))}) {
    const std::string list = Named("FilterList", "\x08\1" + Field(2, filter) + Field(2, Named("PrefixFilter", Field(1, "a"))));
    seeds.push_back("1" + Field(1, Field(1, "f")) + Field(3, "a,b,1") + Field(5, list) + "\x38\2\x58\2\x60\1");
  }
  for (const std::string& seed : seeds) CHECK_EQ(Check(seed), OkStatus()) << tablets::QuoteKey(seed);
  return seeds;
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  if (size == 0) return 0;
  const tusk::Status status = tusk::tablets::hbase::Check(tusk::fuzz::View(data, size));
  CHECK(status.ok() || !tusk::tablets::hbase::ToException(status).class_name().empty());
  return 0;
}
