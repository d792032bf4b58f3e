#include "common/cli/terminal_output.h"

#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <ext/stdio_sync_filebuf.h>
#include <iostream>
#include <optional>
#include <utility>

#include "common/base/json_text.h"
#include "common/text/hex.h"

namespace tusk::cli {
namespace {

void AppendHexEscapes(std::string_view bytes, std::string* out) {
  for (const unsigned char byte : bytes) text::AppendHexEscape("\\x", byte, out);
}

// Whether `bytes` is a lead byte of UTF-8 with fewer continuation bytes than it announces, and nothing else.
bool IsIncompleteCharacter(std::string_view bytes) {
  const auto lead = static_cast<unsigned char>(bytes.front());
  const size_t announced = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC2 ? 2 : 1;
  if (bytes.size() >= announced) return false;
  for (const unsigned char byte : bytes.substr(1)) {
    if ((byte & 0xC0) != 0x80) return false;
  }
  return true;
}

bool IsControlCharacter(std::string_view character) {
  const auto lead = static_cast<unsigned char>(character.front());
  if (character.size() == 1) return (lead < ' ' && lead != '\n' && lead != '\t') || lead == 0x7F;
  return lead == 0xC2 && static_cast<unsigned char>(character[1]) < 0xA0;
}

// A descriptor that is a terminal. The lock of its FILE protects `escaper`.
struct EscapedTerminal {
  int descriptor;
  std::atomic<bool> escaping = false;
  TerminalEscaper escaper = {};
  std::optional<__gnu_cxx::stdio_sync_filebuf<char>> buffer = {};
};

// These are never destroyed, because exit() flushes the streams after the destructors of static objects have run.
EscapedTerminal& OutputTerminal() {
  static auto* const terminal = new EscapedTerminal{STDOUT_FILENO};
  return *terminal;
}
EscapedTerminal& ErrorTerminal() {
  static auto* const terminal = new EscapedTerminal{STDERR_FILENO};
  return *terminal;
}

ssize_t WriteToTerminal(void* cookie, const char* data, size_t size) {
  auto& terminal = *static_cast<EscapedTerminal*>(cookie);
  const std::string text = terminal.escaping ? terminal.escaper.Escape({data, size}) : std::string(data, size);
  for (std::string_view left = text; !left.empty();) {
    const ssize_t written = ::write(terminal.descriptor, left.data(), left.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return 0;  // This is how fopencookie(3) wants to be told of an error.
    left.remove_prefix(static_cast<size_t>(written));
  }
  return static_cast<ssize_t>(size);
}

void EscapeStream(EscapedTerminal& terminal, FILE*& file, std::ostream& stream, int buffering) {
  if (terminal.buffer || ::isatty(terminal.descriptor) == 0) return;
  FILE* const escaped = ::fopencookie(&terminal, "w", {nullptr, WriteToTerminal, nullptr, nullptr});
  if (escaped == nullptr) return;
  std::setvbuf(escaped, nullptr, buffering, 0);
  std::fflush(file);
  file = escaped;  // The manual of glibc allows assignments to stdout and stderr.
  stream.rdbuf(&terminal.buffer.emplace(escaped));
  terminal.escaping = true;
}

}  // namespace

std::string TerminalEscaper::Escape(std::string_view bytes) {
  const std::string whole = std::exchange(incomplete_, {}).append(bytes);
  std::string escaped;
  for (std::string_view left = whole; !left.empty();) {
    if (IsIncompleteCharacter(left)) {
      incomplete_ = left;
      break;
    }
    const size_t length = (left.front() & 0x80) == 0 ? 1 : Utf8SequenceLength(left);
    const std::string_view character = left.substr(0, length == 0 ? 1 : length);
    if (length == 0 || IsControlCharacter(character)) {
      AppendHexEscapes(character, &escaped);
    } else {
      escaped += character;
    }
    left.remove_prefix(character.size());
  }
  return escaped;
}

void EscapeTerminalOutput() {
  EscapeStream(OutputTerminal(), stdout, std::cout, _IOLBF);
  EscapeStream(ErrorTerminal(), stderr, std::cerr, _IONBF);
}

void PrintContentUnescaped() {
  if (!OutputTerminal().escaping) return;
  std::fflush(stdout);
  OutputTerminal().escaping = false;
}

std::string ListedName(std::string_view name) {
  if (!OutputTerminal().escaping) return std::string(name);
  std::string listed;
  for (const char c : name) {
    if (c == '\n' || c == '\t') {
      AppendHexEscapes({&c, 1}, &listed);
    } else {
      listed += c;
    }
  }
  return listed;
}

}  // namespace tusk::cli
