#include "sqlgateway/views/latest_offsets.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>

#include "common/base/try.h"
#include "common/net/local_socket.h"
#include "common/process/exit_status.h"
#include "common/process/installation.h"
#include "common/process/spawn.h"
#include "sqlgateway/execution/warehouse/files/kafka_tables.h"
#include "sqlgateway/storage/catalog/passwords.h"

namespace tusk::sql::views {
namespace {

std::string LatestOffsetsPath(const std::string& generation, size_t input) {
  return generation + "/start-" + std::to_string(input);
}

Result<std::string> AskForLatestOffsets(const std::string& definition) {
  TUSK_ASSIGN(const std::string program, process::FindTuskProgram("tusk_sqlviews"));
  const net::Descriptor in(::memfd_create("definition", MFD_CLOEXEC)), out(::memfd_create("offsets", MFD_CLOEXEC));
  if (out.fd() < 0 || ::pwrite(in.fd(), definition.data(), definition.size(), 0) != std::ssize(definition))
    return IoError("cannot pass the table's definition to " + program);
  TUSK_ASSIGN(const pid_t child, process::Spawn({.arguments = {program, kLatestOffsetsFlag},
                                                 .descriptors = {{STDIN_FILENO, in.fd()}, {STDOUT_FILENO, out.fd()}},
                                                 .close_other_descriptors = true,
                                                 .kill_with_parent = true}));
  TUSK_ASSIGN(const process::ExitStatus exit, process::Wait(child));
  std::string answer(static_cast<size_t>(std::max<off_t>(::lseek(out.fd(), 0, SEEK_END), 0)), '\0');
  if (::pread(out.fd(), answer.data(), answer.size(), 0) != std::ssize(answer) || answer.empty())
    return IoError(program + " has not answered");
  if (!exit.succeeded()) return FailedPrecondition("cannot find the latest offsets: " + answer);
  return answer;
}

}  // namespace

Status StoreLatestOffsets(warehouse::NameResolver& names, const ViewPlan& plan, const std::string& generation) {
  dfs::FileSystem& files = names.catalog().files();
  for (size_t i = 0; i < plan.inputs.size(); ++i) {
    if (plan.inputs[i].kind != PlannedInput::Kind::kKafka) continue;
    TUSK_ASSIGN(const warehouse::KafkaTable table, warehouse::KafkaTableOf(*plan.inputs[i].stored.definition));
    if (!table.starts_at_latest) continue;
    const catalog::Relation& topic = plan.inputs[i].stored;
    TUSK_ASSIGN(const catalog::Definition whole,
                catalog::WithPasswords(*names.FilesToSearchWith(), names.catalog().warehouse(), topic.owner, *topic.definition));
    TUSK_ASSIGN(const std::string position, AskForLatestOffsets(catalog::ToJson(whole)));
    TUSK_TRY(dfs::WriteWholeFile(files, LatestOffsetsPath(generation, i), position, {.create_parents = false, .durable = true}));
  }
  return OkStatus();
}

Result<std::optional<InputPosition>> ReadLatestOffsets(dfs::FileSystem& files, const std::string& generation, size_t input) {
  constexpr uint64_t kMaxOffsetsBytes = 64 << 20;
  const Result<std::string> stored = dfs::ReadWholeFile(files, LatestOffsetsPath(generation, input), kMaxOffsetsBytes);
  if (stored.status().code() == Code::kNotFound) return std::optional<InputPosition>();
  TUSK_TRY(stored.status());
  TUSK_ASSIGN(const ViewPosition position, DecodeViewPosition(*stored));
  if (position.inputs.size() != 1)
    return Corruption("the starting offsets of the view are damaged; run REFRESH MATERIALIZED VIEW");
  return std::optional(position.inputs.front());
}

}  // namespace tusk::sql::views
