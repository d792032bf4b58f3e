// The catalog of servers and subscriptions: any bytes are refused as damaged, or are a catalog that survives being written.
#include <glog/logging.h>

#include "sqlgateway/storage/remote/remote_catalog.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  const sql::remote::Server server{.oid = 7,
                                   .name = "shop",
                                   .grantees = {"ann"},
                                   .options = {{"host", "db"}},
                                   .mappings = {{8, "public", {{"password", "\"\n"}}}}};
  const sql::remote::Subscription subscription{.name = "s", .publications = {"p", "q"}, .options = {{"history", "true"}}};
  return {sql::remote::ToJson({}),
          sql::remote::ToJson({3, 9, {{5, "postgres_fdw", "root", {"public"}}}, {server}, {subscription}})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const auto catalog = tusk::sql::remote::ParseRemoteCatalog(tusk::fuzz::View(data, size));
  if (!catalog.ok()) {
    CHECK(catalog.status().code() == tusk::Code::kCorruption) << catalog.status();
    return 0;
  }
  const auto again = tusk::sql::remote::ParseRemoteCatalog(tusk::sql::remote::ToJson(*catalog));
  CHECK(again.ok() && *again == *catalog);
  return 0;
}
