// The batches that a grantee's stream sends to the gateway: any bytes are refused, or are a load that survives being written.
#include <glog/logging.h>

#include "sqlgateway/execution/warehouse/rows/batch_load.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using sql::warehouse::EncodeBatchLoad;
  return {EncodeBatchLoad({}), EncodeBatchLoad({.table = {.columns = {"id", "note"}, .upsert_key = {"id"}},
                                                .writer = "tusk.stream.visits.3",
                                                .batches = {{7, "1,a\n"}, {8, ""}},
                                                .mode = sql::warehouse::LoadMode::kCheckOnly})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace warehouse = tusk::sql::warehouse;
  const auto load = warehouse::DecodeBatchLoad(tusk::fuzz::View(data, size));
  if (!load.ok()) return 0;
  const auto again = warehouse::DecodeBatchLoad(warehouse::EncodeBatchLoad(*load));
  CHECK(again.ok() && again->writer == load->writer && again->batches == load->batches && again->mode == load->mode);
  CHECK(again->table.columns == load->table.columns && again->table.upsert_key == load->table.upsert_key);
  return 0;
}
