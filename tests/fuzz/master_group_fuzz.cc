// A master's member file, and the status that masters ask each other for.
//
// What is accepted is written and read again as the same, and the decisions that are taken from a status accept any.
#include <glog/logging.h>

#include "common/base/byte_codec.h"
#include "common/storage/crc32c.h"
#include "coordination/master/diagnosis.h"
#include "coordination/master/founding.h"
#include "coordination/master/member_record.h"
#include "coordination/master/status_wire.h"
#include "tests/fuzz/capnp_input.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace coordination;  // NOLINT(google-build-using-namespace)

constexpr char kRecordInput = 'R', kStatusInput = 'S';

// The input has no checksum, or nearly every one would end there.
void TakeMemberRecord(std::string bytes) {
  AppendBigEndian32(storage::Crc32c(bytes.data(), bytes.size()), &bytes);
  const auto record = DecodeMemberRecord(bytes);
  if (!record) return;
  CHECK(DecodeMemberRecord(EncodeMemberRecord(*record)) == record);
  bytes[bytes.size() / 2] ^= 1;
  CHECK(!DecodeMemberRecord(bytes));
}

std::string StatusBytes(const MasterPeer& peer) {
  return WriteMessage<wire::MasterStatusReply>([&](auto reply) { WriteMasterStatus(peer.status, peer.facts, reply); });
}

void TakeMasterStatus(wire::MasterStatusReply::Reader reply) {
  const MasterPeer peer = ReadMasterStatus("b:1", reply);
  if (!peer.reached.ok()) return;
  ReadMessage<wire::MasterStatusReply>(StatusBytes(peer), [&](auto again) {
    const MasterPeer same = ReadMasterStatus("b:1", again);
    CHECK(!same.reached.ok() || ToJson(same.status) == ToJson(peer.status));
  });
  const MasterPeer self{.address = "a:1", .status = {.group = "namenode", .id = 1}};
  const bool founds = DecideFounding(self, {peer}, {}).action == Founding::Action::kFound;
  CHECK(!founds || (peer.status.group_id == 0 && !peer.facts.has_state) || peer.status.group_id == peer.status.former_group_id);
  CHECK(!DiagnoseGroup(self.status, {peer}, {}).empty()) << "a master without a leader has a problem";
}

}  // namespace

std::vector<std::string> Seeds() {
  const raft::Configuration members{{3, 5}, {9}, {{3, "a:1;a:2;1"}, {5, "b:1;;2"}}};
  std::string record = EncodeMemberRecord({3, 77, 66, 1004, {40, 4, members}, {90, 5, {}}});
  record.resize(record.size() - 4);
  MasterPeer peer{.status = {.group = "namenode", .group_id = 77, .id = 5, .role = MasterRole::kActive, .leader = "b:1"}};
  peer.status.problems = {"a:1 does not answer"};
  peer.status.members = {{.id = 3, .address = "a:1", .votes = true}};
  peer.facts.founders = members;
  return {kRecordInput + record, kStatusInput + StatusBytes(peer)};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;  // NOLINT(google-build-using-namespace)
  const std::string_view bytes = View(data, size);
  if (bytes.starts_with(kRecordInput)) TakeMemberRecord(std::string(bytes.substr(1)));
  if (bytes.starts_with(kStatusInput))
    ReadMessage<tusk::coordination::wire::MasterStatusReply>(bytes.substr(1), TakeMasterStatus);
  return 0;
}
