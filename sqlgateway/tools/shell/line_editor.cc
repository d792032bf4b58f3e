#include "sqlgateway/tools/shell/line_editor.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cwchar>
#include <filesystem>

#include "common/cli/progress.h"
#include "sqlgateway/tools/shell/completion.h"
#include "sqlgateway/tools/shell/display_text.h"
#include "sqlgateway/tools/shell/interrupt.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"

namespace tusk::sql::shell {
namespace {

constexpr int kKeptStatements = 5000;

}  // namespace

std::string HistoryFile() {
  std::filesystem::path folder;
  if (const char* state = std::getenv("XDG_STATE_HOME"); state != nullptr && state[0] == '/') {
    folder = state;
  } else if (const char* home = std::getenv("HOME"); home != nullptr && home[0] == '/') {
    folder = std::filesystem::path(home) / ".local/state";
  } else {
    return {};
  }
  folder /= "tusk";
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  return error ? "" : folder / "sql_history";
}

LineEditor::LineEditor(std::string history_file, Complete complete)
    : history_file_(std::move(history_file)),
      complete_(std::move(complete)),
      editor_(el_init("tusk", stdin, stdout, stderr)),
      history_(history_init()) {
  HistEvent event;
  history(history_, &event, H_SETSIZE, kKeptStatements);
  history(history_, &event, H_SETUNIQUE, 1);
  if (!history_file_.empty()) {
    // Statements may have secrets.
    if (const int file = ::open(history_file_.c_str(), O_CREAT | O_CLOEXEC | O_RDWR, 0600); file >= 0) ::close(file);
    if (history(history_, &event, H_LOAD, history_file_.c_str()) >= kKeptStatements)
      history(history_, &event, H_SAVE, history_file_.c_str());
  }
  el_set(editor_, EL_CLIENTDATA, this);
  el_set(editor_, EL_PROMPT, PromptOf);
  el_set(editor_, EL_GETCFN, ReadLetter);
  el_set(editor_, EL_EDITOR, "emacs");
  el_set(editor_, EL_HIST, history, history_);
  el_set(editor_, EL_ADDFN, "complete", "Completes a word", OnTab);
  el_set(editor_, EL_BIND, "^I", "complete", nullptr);
  el_set(editor_, EL_BIND, "^R", "em-inc-search-prev", nullptr);
  el_source(editor_, nullptr);  // ~/.editrc
}

LineEditor::~LineEditor() {
  history_end(history_);
  el_end(editor_);
}

char* LineEditor::PromptOf(EditLine* editor) {
  void* self = nullptr;
  el_get(editor, EL_CLIENTDATA, &self);
  return static_cast<LineEditor*>(self)->prompt_.data();
}

// libedit's own goes on reading after a signal.
int LineEditor::ReadLetter(EditLine* editor, wchar_t* letter) {
  void* self = nullptr;
  el_get(editor, EL_CLIENTDATA, &self);
  const InterruptsWait wait;
  mbstate_t state = {};
  while (true) {
    if (!wait.ForInput(STDIN_FILENO)) {
      static_cast<LineEditor*>(self)->interrupted_ = true;
      return -1;
    }
    char byte = 0;
    const ssize_t got = ::read(STDIN_FILENO, &byte, 1);
    if (got <= 0) return static_cast<int>(got);
    const size_t size = std::mbrtowc(letter, &byte, 1, &state);
    if (size == 0 || size == 1) return 1;
    if (size == static_cast<size_t>(-1)) state = {};  // no letter
  }
}

LineEditor::Got LineEditor::Read(const std::string& prompt, std::string* line) {
  prompt_ = prompt;
  TakeInterrupt();  // of a statement that has ended
  int size = 0;
  const char* text = el_gets(editor_, &size);
  if (std::exchange(interrupted_, false)) {
    el_reset(editor_);
    std::fputc('\n', stdout);
    return Got::kInterrupt;
  }
  if (text == nullptr || size <= 0) return Got::kEnd;
  line->assign(text, static_cast<size_t>(size));
  return Got::kLine;
}

void LineEditor::Remember(const std::string& statement) {
  HistEvent event;
  if (statement.find_first_not_of(" \t\n") == std::string::npos || statement.starts_with(' ')) return;
  // Even in memory it is not safe, because libedit saves the entry before the newest one too.
  if (MayHavePassword(statement)) return;
  history(history_, &event, H_ENTER, statement.c_str());
  if (history_file_.empty()) return;
  if (FILE* file = std::fopen(history_file_.c_str(), "ae"); file != nullptr) {
    std::fseek(file, 0, SEEK_END);
    history(history_, &event, H_NSAVE_FP, size_t{1}, file);
    std::fclose(file);
  }
}

unsigned char LineEditor::OnTab(EditLine* editor, int) {
  void* self = nullptr;
  el_get(editor, EL_CLIENTDATA, &self);
  return static_cast<LineEditor*>(self)->CompleteWord();
}

unsigned char LineEditor::CompleteWord() {
  const LineInfo* info = el_line(editor_);
  const std::string before(info->buffer, info->cursor), after(info->cursor, info->lastchar);
  const Completions found = complete_(before, after);
  if (found.words.empty()) return CC_ERROR;
  const std::string typed = before.substr(before.size() - found.size);
  const std::string common = found.words.size() == 1 ? found.words[0] : CommonPrefix(found.words);
  if (common.size() > typed.size() || found.words.size() == 1) {
    // libedit counts letters, not bytes.
    el_deletestr(editor_, static_cast<int>(std::count_if(typed.begin(), typed.end(),
                                                         [](char c) { return (static_cast<uint8_t>(c) & 0xC0) != 0x80; })));
    const bool whole = found.words.size() == 1 && !common.ends_with('/') && !common.ends_with('.');
    el_insertstr(editor_, (common + (whole ? " " : "")).c_str());
    return CC_REFRESH;
  }
  size_t width = 1;
  for (const std::string& word : found.words) width = std::max(width, MeasureText(word).width + 2);
  const size_t columns = std::max<size_t>(cli::StdErrColumns(), 1), in_line = std::max<size_t>(columns / width, 1);
  std::string list;
  for (size_t i = 0; i < found.words.size(); ++i) {
    if (i % in_line == 0) list += '\n';
    list += found.words[i] + std::string(width - MeasureText(found.words[i]).width, ' ');
  }
  std::fprintf(stdout, "%s\n", list.c_str());
  return CC_REDISPLAY;
}

}  // namespace tusk::sql::shell
