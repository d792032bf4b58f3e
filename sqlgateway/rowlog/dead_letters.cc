#include "sqlgateway/rowlog/dead_letters.h"

#include <strings.h>

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/rowlog/segment.h"

namespace tusk::sql::rowlog {
namespace {

constexpr std::string_view kSuffix = "_dead_letters";
constexpr const char* kDeadLetterMark = "tusk.has_dead_letters";

tables::Metadata DeadLetterColumns() {
  tables::Metadata metadata;
  metadata.fields = {{"received", "timestamp"},
                     {"stream", "string"},
                     {"row_offset", "long"},
                     {"reason", "string"},
                     {"data", "string", true, {{"tusk.type", R"("JSON")"}, {"tusk.type_name", R"("json")"}}}};
  metadata.configuration[kDeadLetterMark] = "true";
  return metadata;
}

}  // namespace

bool KeepsDeadLetters(const tables::Metadata& table) {
  const auto option = table.configuration.find(kDeadLettersOption);
  if (option == table.configuration.end()) return false;
  const auto is = [&](const char* word) { return ::strcasecmp(option->second.c_str(), word) == 0; };
  return is("true") || is("on") || is("yes") || is("1");
}

std::string DeadLetterFolder(const std::string& table_folder) { return table_folder + std::string(kSuffix); }

std::optional<std::string> TableOfDeadLetters(const std::string& folder, const tables::Metadata& metadata) {
  if (!folder.ends_with(kSuffix) || !metadata.configuration.contains(kDeadLetterMark)) return std::nullopt;
  return folder.substr(0, folder.size() - kSuffix.size());
}

Result<tables::SnapshotPtr> OpenDeadLetters(dfs::FileSystem& files, const std::string& table_folder, const std::string& user,
                                            const tables::CheckpointFormat& format) {
  const std::string folder = DeadLetterFolder(table_folder);
  auto table = tables::Latest(files, folder, format);
  if (table.status().code() == Code::kNotFound) {
    // Who may not read a table may not read what was meant for it.
    TUSK_TRY(files.Mkdirs(folder, false, dfs::NewMode{0700, 0700}).WithContext("cannot make a table for dead letters"));
    const tables::Change change{.folder = folder,
                                .base = nullptr,
                                .added = {},
                                .removed = {},
                                .metadata = DeadLetterColumns(),
                                .operation = "CREATE TABLE"};
    const Status made = tables::Commit(files, {change}, std::to_string(SecureRandom64()), user, format).status();
    if (made.code() != Code::kAlreadyExists) TUSK_TRY(made);
    table = tables::Latest(files, folder, format);
  }
  if (table.ok() && !(TableOfDeadLetters(folder, (*table)->metadata) && ReadsRowsOf(DeadLetterColumns(), (*table)->metadata)))
    return FailedPrecondition("cannot keep dead letters in " + folder + ", which was not made for them or is altered; rename it");
  return table;
}

void PackDeadLetter(const Appended& appended, int64_t offset, std::string_view letter, Packer* out) {
  out->BeginEntry();
  out->Integer(static_cast<int64_t>(static_cast<uint64_t>(appended.time_ms) * 1000));
  out->Text(StreamName(appended.stream));
  if (appended.stream == kDefaultStream) {
    out->Absent(Presence::kNull);
  } else {
    out->Integer(offset);
  }
  out->Append(letter);
  out->EndEntry();
}

}  // namespace tusk::sql::rowlog
