// Binary logs of MariaDB and MySQL: the sink gets whole rows inside transactions, and positions that read back and never go back.
// The first byte chooses the server. The checksums are put right, so that the damage reaches the decoders.
#include <zlib.h>

#include "tests/fuzz/seeds.h"
#include "tests/unit/ingest/databases/binlog/recorded.h"

namespace binlog = tusk::databases::binlog;

// Besides the whole logs, each transaction is a seed, after the format description.
std::vector<std::string> tusk::fuzz::Seeds() {
  std::vector<std::string> seeds;
  for (const binlog::Flavor flavor : {binlog::Flavor::kMariaDb, binlog::Flavor::kMySql}) {
    const std::string log = binlog::RecordedLog(flavor), order(1, static_cast<char>(flavor));
    const auto events = binlog::SplitEvents(log);
    seeds.push_back(order + log);
    seeds.push_back(order);
    for (const std::string& event : events) {
      using enum binlog::EventType;
      const auto type = static_cast<binlog::EventType>(event[4]);
      if (type == kGtid || type == kTaggedGtid || type == kMariaDbGtid) seeds.push_back(order + events[0]);
      seeds.back() += event;
    }
  }
  return seeds;
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  if (size == 0) return 0;
  const auto flavor = static_cast<binlog::Flavor>(data[0] & 1);
  binlog::RecordedCatalog catalog(flavor);
  binlog::TableChanges changes(flavor, catalog);
  binlog::LogReader reader({.delivered = binlog::GtidSet(flavor)}, changes);
  binlog::WritingSink sink;
  for (std::string& event : binlog::SplitEvents(tusk::fuzz::View(data + 1, size - 1))) {
    const size_t sealed = event.size() - 4;
    tusk::fuzz::PutAt(&event, sealed, static_cast<uint32_t>(crc32_z(0, reinterpret_cast<const Bytef*>(event.data()), sealed)));
    if (const tusk::Status taken = reader.Take(event, sink); !taken.ok()) {
      CHECK(taken.code() == tusk::Code::kCorruption || taken.code() == tusk::Code::kNotFound ||
            taken.code() == tusk::Code::kResourceExhausted)
          << taken;
      break;
    }
  }
  binlog::GtidSet before(flavor);
  for (const auto& transaction : sink.committed) {
    const auto position = binlog::LogPosition::Parse(flavor, transaction.position);
    CHECK(position.ok() && position->ToString() == transaction.position) << transaction.position;
    CHECK(position->delivered.Contains(before) && !before.Contains(position->delivered));
    before = position->delivered;
  }
  if (flavor == binlog::Flavor::kMySql) CHECK(*binlog::GtidSet::Decode(flavor, before.Encode()) == before);
  return 0;
}
