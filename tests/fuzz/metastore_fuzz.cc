// What the metastore's port parses: a login, a call, and a filter. The first byte chooses between them.
#include <glog/logging.h>

#include "common/login/digest_md5.h"
#include "common/thrift/transport.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/language/hive/script.h"
#include "sqlgateway/language/metastore/calls.h"
#include "sqlgateway/language/metastore/import_script.h"
#include "sqlgateway/language/metastore/partition_filter.h"
#include "tests/fuzz/seeds.h"

namespace tusk::sql::metastore {
namespace {

void CheckNobodyLogsIn(std::string_view bytes) {
  const auto read_some = [&bytes](std::span<std::byte> out) -> Result<size_t> {
    const size_t size = bytes.copy(reinterpret_cast<char*>(out.data()), out.size());
    bytes.remove_prefix(size);
    return size;
  };
  const auto server = std::make_shared<login::DigestMd5Server>("default", "n", login::kAuthentication,
                                                               [](const std::string&) { return std::string("secret"); });
  thrift::Transport transport(read_some, [](std::span<const std::byte>) { return OkStatus(); });
  CHECK(!transport
             .AcceptLogin([&server](const std::string&) {
               return thrift::Transport::ServerMechanism{server, server->Challenge(), [] { return OkStatus(); }};
             })
             .ok());
}

// Whatever texts a table has, its script is one statement that gives them back.
void CheckMetastoreCall(std::string_view bytes) {
  const auto message = thrift::DecodeMessage(bytes, {.values = 1000});
  if (!message.ok()) return;
  CHECK_EQ(thrift::DecodeMessage(EncodeFailure(message->header, NotFound("x"))).value().header.sequence,
           message->header.sequence);
  const Result<Request> request = DecodeRequest(*message);
  const Result<std::string> script =
      request.ok() ? ImportStatement(request->new_table, LocationMap::Parse({"/=/"}).value()) : request.status();
  if (!script.ok()) return;
  CHECK_EQ(hive::SplitScript(*script).size(), 1u);
  const hive::CreateTable parsed = std::get<hive::Register>(hive::Parse(*script).value()).object,
                          expected = RegistrationOf(request->new_table).value().object;
  CHECK(ColumnsOf(parsed.columns) == ColumnsOf(expected.columns)) << *script;
  for (const auto& [name, value] : parsed.properties) CHECK_EQ(value, expected.properties.at(name));
}

void CheckFilterTree(const Filter& filter) {
  CHECK_EQ(filter.key.empty(), filter.operation == "and" || filter.operation == "or");
  CHECK(MatchesLike(filter.value, ".*"));
  for (const Filter& part : filter.parts) CheckFilterTree(part);
}

}  // namespace
}  // namespace tusk::sql::metastore

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using namespace sql::metastore;
  const Table table{"t",
                    "shop",
                    "ann",
                    {{{"s", "struct<a:int,b:array<string>>", "it's"}}, "/t", "", "", "", {{"field.delim", "\t"}}},
                    {{"day", "date"}},
                    {{"k", "${v};"}}};
  const auto frame = [](char status, const std::string& payload) {
    return std::string{status, 0, 0, 0, static_cast<char>(payload.size())} + payload;
  };
  return {
      "0" + frame(1, "DIGEST-MD5") + frame(2, "") + frame(2, "username=a,realm=default,nonce=n,nc=00000001,cnonce=c,response=0"),
      "1" + thrift::EncodeMessage({.method = "create_table"}, StructOf({ToThrift(table)})),
      "1" + thrift::EncodeMessage({.method = "add_partition"},
                                  StructOf({ToThrift(Partition{{"1"}, "@hive#shop", "t", table.storage})})),
      R"(2(s like "a.*\"" or 9 < n) and (n) not in (1, -2) and day between 2026-01-01 and date '2026-02-01')"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::sql::metastore;
  if (size == 0) return 0;
  const std::string_view bytes = tusk::fuzz::View(data + 1, size - 1);
  if (data[0] % 3 == 0) {
    CheckNobodyLogsIn(bytes);
  } else if (data[0] % 3 == 1) {
    CheckMetastoreCall(bytes);
  } else if (const auto filter = ParseFilter(bytes); filter.ok()) {
    CheckFilterTree(*filter);
  }
  return 0;
}
