#include "sqlgateway/values/types/tsvector_text.h"

#include <algorithm>
#include <optional>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql::types {
namespace {

using LexemePositions = TsVector::mapped_type;

constexpr size_t kMaxLexemeBytes = 2046, kMaxLexemePositions = 256;
constexpr int kLexemePositionBits = 14, kMaxLexemePosition = (1 << kLexemePositionBits) - 1;
constexpr std::string_view kLexemeWeights = "DCBA", kLexemeSeparators = " \t\n\r\f\v";

bool IsAtSeparator(std::string_view rest) { return rest.empty() || kLexemeSeparators.find(rest.front()) != rest.npos; }

bool TakeCharacter(char wanted, std::string_view* rest) {
  if (!rest->starts_with(wanted)) return false;
  rest->remove_prefix(1);
  return true;
}

std::optional<std::string> TakeLexeme(std::string_view* rest) {
  std::string lexeme;
  const bool is_quoted = TakeCharacter('\'', rest);
  while (is_quoted || !(IsAtSeparator(*rest) || (rest->starts_with(':') && !lexeme.empty()))) {
    if (is_quoted && TakeCharacter('\'', rest)) {
      if (!rest->starts_with('\'')) break;
    } else {
      TakeCharacter('\\', rest);
    }
    if (rest->empty()) return std::nullopt;
    lexeme += rest->front();
    rest->remove_prefix(1);
  }
  return lexeme.empty() ? std::nullopt : std::optional(std::move(lexeme));
}

// A position that occurs twice keeps the higher weight, and only the first positions are kept.
void AddLexemePosition(uint16_t position, uint8_t weight, LexemePositions* positions) {
  uint8_t& kept = (*positions)[position];
  kept = std::max(kept, weight);
  if (positions->size() > kMaxLexemePositions) positions->erase(std::prev(positions->end()));
}

bool TakeLexemePositions(std::string_view* rest, LexemePositions* positions) {
  do {
    int position = 0;
    for (; !rest->empty() && rest->front() >= '0' && rest->front() <= '9'; rest->remove_prefix(1))
      position = std::min(position * 10 + (rest->front() - '0'), kMaxLexemePosition);
    if (position == 0) return false;
    const size_t letter = rest->empty() ? rest->npos : std::string_view("DCBAdcba").find(rest->front());
    if (letter != rest->npos) rest->remove_prefix(1);
    AddLexemePosition(static_cast<uint16_t>(position), letter == rest->npos ? 0 : static_cast<uint8_t>(letter % 4), positions);
  } while (TakeCharacter(',', rest));
  return IsAtSeparator(*rest);
}

Status CheckLexemeSize(std::string_view lexeme) {
  if (lexeme.size() <= kMaxLexemeBytes) return OkStatus();
  return Refuse("54000", "word is too long (" + std::to_string(lexeme.size()) + " bytes, max 2046 bytes)");
}

bool TakeUint16(std::string_view* bytes, uint16_t* number) {
  if (bytes->size() < 2) return false;
  *number = static_cast<uint16_t>(static_cast<uint8_t>((*bytes)[0]) << 8 | static_cast<uint8_t>((*bytes)[1]));
  bytes->remove_prefix(2);
  return true;
}

void AppendUint16(size_t number, std::string* out) { out->append({static_cast<char>(number >> 8), static_cast<char>(number)}); }

}  // namespace

Result<TsVector> ParseTsVector(std::string_view text) {
  TsVector vector;
  for (std::string_view rest = text;;) {
    rest.remove_prefix(std::min(rest.find_first_not_of(kLexemeSeparators), rest.size()));
    if (rest.empty()) return vector;
    const auto lexeme = TakeLexeme(&rest);
    LexemePositions* const positions = lexeme ? &vector[*lexeme] : nullptr;
    if (!lexeme || (TakeCharacter(':', &rest) && !TakeLexemePositions(&rest, positions)))
      return Refuse(sqlstate::kSyntaxError, "syntax error in tsvector: " + QuoteForError(text));
    TUSK_TRY(CheckLexemeSize(*lexeme));
  }
}

std::string TsVectorText(const TsVector& vector) {
  std::string text;
  for (const auto& [lexeme, positions] : vector) {
    text += text.empty() ? "'" : " '";
    for (const char c : lexeme) text.append(c == '\'' || c == '\\' ? 2 : 1, c);
    text += '\'';
    for (const auto& [position, weight] : positions) {
      text += position == positions.begin()->first ? ':' : ',';
      text += std::to_string(position);
      if (weight > 0) text += kLexemeWeights[weight];
    }
  }
  return text;
}

Result<TsVector> DecodeTsVector(std::string_view bytes) {
  const Status invalid = Refuse("22P03", "incorrect binary data format for type tsvector");
  TsVector vector;
  int32_t lexemes = 0;
  if (!TakeInt32(&bytes, &lexemes) || lexemes < 0) return invalid;
  for (; lexemes > 0; --lexemes) {
    const size_t length = bytes.find('\0');
    if (length == 0 || length == bytes.npos) return invalid;
    TUSK_TRY(CheckLexemeSize(bytes.substr(0, length)));
    LexemePositions& positions = vector[std::string(bytes.substr(0, length))];
    bytes.remove_prefix(length + 1);
    uint16_t count = 0;
    if (!TakeUint16(&bytes, &count) || count > kMaxLexemePositions) return invalid;
    for (uint16_t entry = 0; count > 0; --count) {
      if (!TakeUint16(&bytes, &entry) || (entry & kMaxLexemePosition) == 0) return invalid;
      AddLexemePosition(entry & kMaxLexemePosition, static_cast<uint8_t>(entry >> kLexemePositionBits), &positions);
    }
  }
  if (!bytes.empty()) return invalid;
  return vector;
}

std::string EncodeTsVector(const TsVector& vector) {
  std::string bytes;
  AppendBigEndian32(static_cast<uint32_t>(vector.size()), &bytes);
  for (const auto& [lexeme, positions] : vector) {
    bytes.append(lexeme).append(1, '\0');
    AppendUint16(positions.size(), &bytes);
    for (const auto& [position, weight] : positions) AppendUint16(size_t{weight} << kLexemePositionBits | position, &bytes);
  }
  return bytes;
}

}  // namespace tusk::sql::types
