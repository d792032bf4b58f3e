#include "sqlgateway/tools/shell/hive_progress.h"

#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/config/usual_file.h"
#include "common/storage/crc32c.h"
#include "dfs/protocol/settings.h"
#include "sqlgateway/language/hive/lexer.h"

namespace tusk::sql::shell {
namespace {

constexpr std::string_view kHiveEffectPrefix = "hive-";

bool CreatesTemporaryTable(std::string_view statement) {
  hive::Lexer lexer(statement);
  return lexer.Next().text == "create" && lexer.Next().text == "temporary";
}

Status CannotContinue(const std::string& reason) {
  return FailedPrecondition("an earlier attempt has committed a part of this script, which cannot be continued: " + reason +
                            "; rerun the whole run to execute all statements again");
}

}  // namespace

Result<std::unique_ptr<HiveProgress>> HiveProgress::FromEnvironment(const SqlFlags& flags) {
  auto markers = dfs::CommitMarkers::FromEnvironment();
  if (!markers) return std::unique_ptr<HiveProgress>();
  // The markers are not those of programs that the script starts.
  ::unsetenv(dfs::kCommitMarkersVariable);
  TUSK_ASSIGN(const auto config,
              config::Config::Load({dfs::kDfsSettings}, {.file = flags.conf.empty() ? config::UsualFile() : flags.conf,
                                                         .allow_unknown_sections = true}));
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(auto files, dfs::FileSystem::Connect(options));
  TUSK_ASSIGN(const auto effects, markers->List(*files));
  return std::make_unique<HiveProgress>(std::move(files), *std::move(markers), effects);
}

HiveProgress::HiveProgress(std::shared_ptr<dfs::FileSystem> files, dfs::CommitMarkers markers,
                           const std::set<std::string, std::less<>>& effects)
    : files_(std::move(files)), markers_(std::move(markers)) {
  for (const std::string& effect : effects) {
    if (!effect.starts_with(kHiveEffectPrefix)) continue;
    uint64_t number = 0;
    std::from_chars(effect.data() + kHiveEffectPrefix.size(), effect.data() + effect.size(), number);
    if (number <= last_marked_) continue;
    last_marked_ = number;
    last_effect_ = effect;
  }
}

std::string HiveProgress::Effect() const {
  return std::string(kHiveEffectPrefix) + std::to_string(number_) + "-" + std::to_string(checksum_);
}

Result<std::optional<std::string>> HiveProgress::Next(std::string_view statement) {
  const std::string chained = std::to_string(checksum_) + ";" + std::string(statement);
  checksum_ = storage::Crc32c(chained.data(), chained.size());
  if (++number_ > last_marked_) return std::optional(markers_.PathOf(Effect()));
  if (CreatesTemporaryTable(statement)) return CannotContinue("its temporary tables are gone");
  if (number_ == last_marked_) {
    if (Effect() != last_effect_) return CannotContinue("that part has been changed");
    std::fprintf(stderr, "an earlier attempt has committed the script up to its statement %s, not counting SET and USE\n",
                 std::to_string(number_).c_str());
  }
  return std::optional<std::string>();
}

Status HiveProgress::RunCommand(std::string_view statement, const std::function<Status()>& run) {
  TUSK_ASSIGN(const auto marker, Next(statement));
  if (!marker) return OkStatus();
  const std::string begun = markers_.PathOf(std::string(dfs::kUnrepeatableMarker) + "." + Effect());
  TUSK_TRY(files_->Mkdirs(begun, false));
  TUSK_TRY(run());
  return files_->Rename(begun, *marker, dfs::Existing::kRefuse);
}

Status HiveProgress::CheckComplete() const {
  return number_ < last_marked_ ? CannotContinue("it has become shorter than that part") : OkStatus();
}

}  // namespace tusk::sql::shell
