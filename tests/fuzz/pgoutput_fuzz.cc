// Messages of PostgreSQL's logical replication: any bytes are refused, or give values that lie within them. No part of a
// change that is accepted is accepted too.
#include <glog/logging.h>

#include "ingest/databases/capture/postgres/pgoutput.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  // PostgreSQL 15 has sent these for a table t (id int PRIMARY KEY, s text), after the header of their frames.
  const std::vector<std::string_view> messages{"420000000001527f00000306a95e934235000002d6",
                                               "52000040017075626c69630074006400020169640000000017ffffffff00730000000019ffffffff",
                                               "49000040014e0002740000000131740000000161",
                                               "55000040014e00027400000001316e",
                                               "55000040014b00027400000001316e4e00027400000001326e",
                                               "44000040014b00027400000001326e",
                                               "54000000010000004001",
                                               "43000000000001527f000000000001528088000306a95e934235"};
  std::vector<std::string> seeds{"k" + std::string(17, '\1')};
  for (const std::string_view hex : messages) {
    std::string& seed = seeds.emplace_back("w" + std::string(24, '\0'));
    for (size_t i = 0; i < hex.size(); i += 2) seed += static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, 16));
    databases::capture::pgoutput::Message message;
    CHECK(databases::capture::pgoutput::Decode(seed, &message).ok()) << hex;
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace pgoutput = tusk::databases::capture::pgoutput;
  const std::string_view bytes = tusk::fuzz::View(data, size);
  if (const auto lsn = pgoutput::ParseLsn(bytes)) CHECK(pgoutput::ParseLsn(pgoutput::LsnText(*lsn)) == lsn);
  pgoutput::Message message;
  const tusk::Status decoded = pgoutput::Decode(bytes, &message);
  CHECK_LE(message.row.size() + message.old_row.size() + message.columns.size() + message.truncated.size(), size);
  if (!decoded.ok()) {
    CHECK(decoded.code() == tusk::Code::kCorruption) << decoded;
    return 0;
  }
  for (const auto* row : {&message.row, &message.old_row}) {
    for (const auto& value : *row)
      CHECK(value.text.empty() || (value.text.begin() > bytes.begin() && value.text.end() <= bytes.end()));
  }
  if (message.kind != pgoutput::Message::Kind::kOther) CHECK(!pgoutput::Decode(bytes.substr(0, size - 1), &message).ok());
  return 0;
}
