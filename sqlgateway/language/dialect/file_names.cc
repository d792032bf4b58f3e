#include "sqlgateway/language/dialect/file_names.h"

#include "sqlgateway/language/dialect/scanner.h"

namespace tusk::sql::dialect {

std::string FilePlaceholder(size_t number) { return "\x01" + std::to_string(number); }

std::string_view FileOfPlaceholder(const std::vector<std::string>& files, std::string_view name) {
  for (size_t i = 0; i < files.size(); ++i) {
    if (name == FilePlaceholder(i)) return files[i];
  }
  return {};
}

bool ReplaceFileName(std::string* text, size_t position, std::vector<std::string>* files) {
  constexpr size_t kMaxFiles = 100;  // each is another run of the parser
  if (files->size() == kMaxFiles) return false;
  size_t byte = 0;
  for (size_t character = 1; byte < text->size() && character < position; ++character) {
    do ++byte;
    while (byte < text->size() && ((*text)[byte] & 0xC0) == 0x80);
  }
  Scanner scanner(*text);
  Token before, token = scanner.Next();
  while (token.kind != Token::Kind::kEnd && token.begin < byte) {
    before = token;
    token = scanner.Next();
  }
  if (token.begin != byte || token.kind != Token::Kind::kText || (*text)[byte] != '\'') return false;
  if (!scanner.Is(before, "from") && !scanner.Is(before, "join") && scanner.TextOf(before) != ",") return false;
  std::string file;
  size_t i = byte + 1;
  for (; i < token.end && ((*text)[i] != '\'' || (i + 1 < token.end && (*text)[i + 1] == '\'')); ++i) {
    if ((*text)[i] == '\'') ++i;
    file += (*text)[i];
  }
  if (i + 1 != token.end) return false;  // no quote ends it, or 'a' goes on in the next line
  std::string name = "\"" + FilePlaceholder(files->size()) + "\"";
  const size_t length = token.end - byte;
  if (file.empty() || name.size() > length) return false;
  name.resize(length, ' ');
  text->replace(byte, length, name);
  files->push_back(std::move(file));
  return true;
}

}  // namespace tusk::sql::dialect
