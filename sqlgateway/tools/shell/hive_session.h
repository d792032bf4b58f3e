// Runs Hive's scripts: substitutes variables, carries out the commands of the client, and sends the rest to the gateway.
//
// Errors: they are printed where they occur, and the functions return false.
// Thread: main.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "sqlgateway/language/hive/settings.h"
#include "sqlgateway/language/hive/statement.h"
#include "sqlgateway/tools/shell/connection.h"
#include "sqlgateway/tools/shell/hive_flags.h"
#include "sqlgateway/tools/shell/hive_progress.h"

namespace tusk::sql::shell {

class HiveSession {
 public:
  // `progress` may be null.
  HiveSession(ConnectionPointer connection, HiveFlags flags, HiveProgress* progress)
      : connection_(std::move(connection)), flags_(std::move(flags)), progress_(progress) {}

  // Selects Hive's language and applies the flags.
  bool Begin();
  // `origin` is the name of the script, for messages. The file - is standard input.
  bool RunText(std::string_view text, const std::string& origin = {});
  bool RunFile(const std::string& path);

  bool has_quit() const { return has_quit_; }
  // Whether a statement has failed, even if the script went on.
  bool has_failed() const { return has_failed_; }
  std::string Prompt() const;

 private:
  Status RunStatement(std::string_view written);
  Status RunCommand(const std::string& text);
  Status RunInShell(const std::string& command, const std::string& text);
  Status RunSet(const std::string& text, const hive::Set& set);
  Status Send(const std::string& text, const hive::Statement* parsed = nullptr);
  std::optional<std::string> Variable(const std::string& name) const;

  const ConnectionPointer connection_;
  HiveFlags flags_;
  HiveProgress* const progress_;
  // The names of variables have their namespace, such as hivevar:.
  std::map<std::string, std::string> variables_;
  hive::Settings settings_;
  std::string database_ = "default";
  int nested_files_ = 0;
  bool has_quit_ = false, has_failed_ = false;
};

}  // namespace tusk::sql::shell
