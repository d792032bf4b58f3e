// The messages between a SQL worker and the connector for foreign tables: any bytes are refused as damaged, or are a known request
// or a list of texts that survives being encoded.
#include <glog/logging.h>

#include "sqlgateway/storage/remote/connector_link.h"
#include "sqlgateway/storage/remote/foreign_requests.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using sql::remote::ForeignRequest;
  const ForeignRequest read{.action = ForeignRequest::Action::kRead,
                            .login = {"postgres_fdw", {{"host", "db"}}, {{"password", "secret"}}, "ann", true},
                            .table = {"public", "orders"},
                            .tables = {{"public", "orders"}, {"", "items"}},
                            .columns = {{"id", "integer"}, {"note", "text"}}};
  return {EncodeForeignRequest(read), EncodeForeignRequest(ForeignRequest{ForeignRequest::Action::kCommit}),
          sql::remote::EncodeTexts({"binary", ""})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace remote = tusk::sql::remote;
  const std::string_view bytes = tusk::fuzz::View(data, size);
  if (const auto texts = remote::DecodeTexts(bytes); texts.ok())
    CHECK(remote::DecodeTexts(remote::EncodeTexts(*texts)).value() == *texts);
  const auto request = remote::DecodeForeignRequest(bytes);
  if (!request.ok()) {
    CHECK(request.status().code() == tusk::Code::kCorruption) << request.status();
    return 0;
  }
  CHECK(request->action <= remote::ForeignRequest::Action::kCommit);
  const std::string encoded = EncodeForeignRequest(*request);
  CHECK_LE(encoded.size(), size);
  CHECK(EncodeForeignRequest(remote::DecodeForeignRequest(encoded).value()) == encoded);
  CHECK(!remote::DecodeForeignRequest(encoded.substr(0, encoded.size() - 1)).ok());
  return 0;
}
