// Where results go: standard output, the pager when they are longer than the terminal, a file or command of \o.
//
// Errors: kCancelled when the pager or command has been left and nobody reads any more; kNoSpace, kIoError.
// Thread: one.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::shell {

class Output {
 public:
  explicit Output(bool use_pager) : use_pager_(use_pager) {}
  ~Output();
  Output(const Output&) = delete;

  // "" standard output, "|COMMAND", else a file that is made anew.
  Status Redirect(const std::string& target);
  bool is_standard() const { return target_ == nullptr; }
  void set_use_pager(bool use) { use_pager_ = use; }

  // Between these a text is one whole for the pager.
  void Begin();
  Status End();
  Status Write(std::string_view text);
  Status Flush();  // what a reader may see already; the pager's part waits until it is clear whether there is one

 private:
  Status Send();
  void ClosePager();

  bool use_pager_;
  FILE* target_ = nullptr;  // of \o
  bool target_is_command_ = false;
  FILE* pager_ = nullptr;
  bool undecided_ = false;  // whether the text needs a pager
  std::string text_;
};

// A reader that leaves is no reason for the shell to die, but is one for programs that it starts: call this after they have begun.
void IgnoreClosedPipes(bool ignore);

struct TerminalSize {
  size_t rows = 0, columns = 0;  // 0: standard output is no terminal
};
TerminalSize SizeOfTerminal();

}  // namespace tusk::sql::shell
