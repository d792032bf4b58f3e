#include "sqlgateway/storage/rowlog/dead_letters.h"

#include <cstring>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/storage/tables/conflict.h"

namespace tusk::sql::rowlog {
namespace {

constexpr const char* kDeadLetterMark = "tusk.dead_letters_of";

tables::Metadata DeadLetterColumns(const std::string& table_id) {
  tables::Metadata metadata;
  metadata.fields = {{"received", "timestamp"},
                     {"stream", "string"},
                     {"row_offset", "long"},
                     {"reason", "string"},
                     {"data", "string", true, {{"tusk.type", R"("JSON")"}, {"tusk.type_name", R"("json")"}}}};
  metadata.configuration[kDeadLetterMark] = table_id;
  return metadata;
}

}  // namespace

std::optional<bool> ParseSwitch(const std::string& word) {
  static constexpr const char* kWords[] = {"false", "true", "f", "t", "0", "1", "no", "yes", "n", "y", "off", "on"};
  for (size_t i = 0; i < std::size(kWords); ++i) {
    if (text::EqualsIgnoreCase(kWords[i], word)) return i % 2 == 1;
  }
  return std::nullopt;
}

bool KeepsDeadLetters(const tables::Metadata& table) {
  const auto option = table.configuration.find(kDeadLettersOption);
  return option != table.configuration.end() && ParseSwitch(option->second).value_or(false);
}

std::string DeadLetterFolder(const std::string& table_folder) { return table_folder + std::string(kDeadLetterSuffix); }

bool HasDeadLettersOf(const tables::Metadata& letters, const std::string& table_id) {
  const auto mark = letters.configuration.find(kDeadLetterMark);
  return mark != letters.configuration.end() && mark->second == table_id;
}

std::optional<std::string> TableOfDeadLetters(const std::string& folder, const tables::Metadata& metadata) {
  if (!folder.ends_with(kDeadLetterSuffix) || !metadata.configuration.contains(kDeadLetterMark)) return std::nullopt;
  return folder.substr(0, folder.size() - kDeadLetterSuffix.size());
}

Result<tables::SnapshotPtr> OpenDeadLetters(dfs::FileSystem& files, const std::string& table_folder, const std::string& table_id,
                                            const std::string& user, const tables::CheckpointFormat& format) {
  const std::string folder = DeadLetterFolder(table_folder);
  auto table = tables::Latest(files, folder, format);
  if (table.status().code() == Code::kNotFound) {
    // Who may not read a table may not read what was meant for it.
    TUSK_TRY(files.Mkdirs(folder, false, dfs::NewMode{0700, 0700}).WithContext("cannot make a table for dead letters"));
    const tables::Change change{.folder = folder,
                                .base = nullptr,
                                .added = {},
                                .removed = {},
                                .metadata = DeadLetterColumns(table_id),
                                .operation = "CREATE TABLE"};
    const Status made = tables::Commit(files, {change}, std::to_string(SecureRandom64()), user, format).status();
    if (made.code() != Code::kAlreadyExists) TUSK_TRY(made);
    table = tables::Latest(files, folder, format);
  }
  if (table.ok() &&
      !(HasDeadLettersOf((*table)->metadata, table_id) && tables::ReadsRowsOf(DeadLetterColumns(table_id), (*table)->metadata)))
    return FailedPrecondition("cannot keep dead letters in " + folder +
                              ", which is altered or was not made for those of this table; rename or drop it");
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
