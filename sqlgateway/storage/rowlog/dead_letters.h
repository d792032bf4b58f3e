// The table beside a table that has the rows which `tusk ingest` could not put into it. Thread: any.
#pragma once

#include <optional>
#include <string>

#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/rowlog/record.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::rowlog {

// Options of a table, in its configuration as SQL's WITH has them.
inline constexpr const char* kDeadLettersOption = "dead_letters";
inline constexpr const char* kRateOption = "ingest_rate";

std::optional<bool> ParseSwitch(const std::string& word);  // as PostgreSQL reads a boolean; nothing: it is none
bool KeepsDeadLetters(const tables::Metadata& table);
std::string DeadLetterFolder(const std::string& table_folder);
inline constexpr std::string_view kDeadLetterSuffix = "_dead_letters";
bool HasDeadLettersOf(const tables::Metadata& letters, const std::string& table_id);
// The table whose dead letters this one has; nothing: it is no such table.
std::optional<std::string> TableOfDeadLetters(const std::string& folder, const tables::Metadata& metadata);

// As it is now; made if it is not there, for its owner's eyes. kFailedPrecondition: another table has its name.
Result<tables::SnapshotPtr> OpenDeadLetters(dfs::FileSystem& files, const std::string& table_folder, const std::string& table_id,
                                            const std::string& user, const tables::CheckpointFormat& format);

// A row of that table from an entry of an append.
void PackDeadLetter(const Appended& appended, int64_t offset, std::string_view letter, Packer* out);

}  // namespace tusk::sql::rowlog
