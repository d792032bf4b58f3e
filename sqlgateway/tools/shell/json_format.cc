#include "sqlgateway/tools/shell/json_format.h"

#include <set>

#include "common/base/json_text.h"
#include "sqlgateway/tools/shell/postgres_types.h"

namespace tusk::sql::shell {
namespace {

size_t DigitsAt(std::string_view text, size_t at) {
  size_t end = at;
  while (end < text.size() && text[end] >= '0' && text[end] <= '9') ++end;
  return end - at;
}

// Of the arrays' types whose elements are more than text.
uint32_t ElementType(uint32_t array) {
  switch (array) {
    case 1000: return kBoolOid;
    case 1005: return kInt2Oid;
    case 1007: return kInt4Oid;
    case 1016: return kInt8Oid;
    case 1021: return kFloat4Oid;
    case 1022: return kFloat8Oid;
    case 1028: return kOidOid;
    case 1231: return kNumericOid;
    case 199: return kJsonOid;
    case 3807: return kJsonbOid;
    case 1002:                   // char
    case 1009:                   // text
    case 1014:                   // bpchar
    case 1015:                   // varchar
    case 1115:                   // timestamp
    case 1182:                   // date
    case 1183:                   // time
    case 1185:                   // timestamptz
    case 1187:                   // interval
    case 2951: return kTextOid;  // uuid
    default: return 0;
  }
}

// "{1,NULL,"a\"b",{2}}", as PostgreSQL writes arrays. False: it is none.
class ArrayText {
 public:
  ArrayText(std::string_view text, uint32_t type, std::string* out) : text_(text), type_(type), out_(out) {}
  bool Convert() {
    // Bounds other than from 1 stand before: [0:2]={...}
    if (text_.starts_with('[')) at_ = text_.find('=') == std::string_view::npos ? text_.size() : text_.find('=') + 1;
    return List(0) && at_ == text_.size();
  }

 private:
  static constexpr int kDeepest = 6;  // PostgreSQL's own limit

  bool Takes(char c) { return at_ < text_.size() && text_[at_] == c && ++at_ > 0; }
  bool List(int depth) {
    if (depth == kDeepest || !Takes('{')) return false;
    out_->push_back('[');
    for (bool first = true; !Takes('}'); first = false) {
      if (!first && !Takes(',')) return false;
      if (!first) out_->push_back(',');
      if (at_ == text_.size()) return false;
      if (!(text_[at_] == '{' ? List(depth + 1) : Element())) return false;
    }
    out_->push_back(']');
    return true;
  }
  bool Element() {
    std::string value;
    const bool quoted = Takes('"');
    for (; at_ < text_.size(); ++at_) {
      const char c = text_[at_];
      if (c == '\\') {
        if (++at_ == text_.size()) return false;
      } else if (quoted ? c == '"' : c == ',' || c == '}') {
        break;
      }
      value += text_[at_];
    }
    if (quoted && !Takes('"')) return false;
    if (!quoted && value == "NULL") {
      out_->append("null");
    } else {
      AppendJsonValue(type_, value, out_);
    }
    return quoted || !value.empty();
  }

  const std::string_view text_;
  const uint32_t type_;
  std::string* const out_;
  size_t at_ = 0;
};

// An object a line in one array.
class JsonFormat final : public RowFormat {
 public:
  explicit JsonFormat(std::vector<Column> columns) : columns_(std::move(columns)), keys_(JsonKeysOf(columns_)) {}

  void Row(std::span<const Cell> cells, std::string* out) override {
    out->append(begun_ ? ",\n {" : "[{");
    begun_ = true;
    for (size_t i = 0; i < cells.size(); ++i) {
      out->append(i > 0 ? "," : "").append(keys_[i]).push_back(':');
      cells[i] ? AppendJsonValue(columns_[i].type, *cells[i], out) : static_cast<void>(out->append("null"));
    }
    out->push_back('}');
  }
  void End(std::string* out) override { out->append(begun_ ? "]\n" : "[]\n"); }

 private:
  const std::vector<Column> columns_;
  const std::vector<std::string> keys_;
  bool begun_ = false;
};

}  // namespace

bool IsJsonNumber(std::string_view text) {
  size_t at = text.starts_with('-') ? 1 : 0;
  const size_t whole = DigitsAt(text, at);
  if (whole == 0 || (whole > 1 && text[at] == '0')) return false;
  at += whole;
  if (at < text.size() && text[at] == '.') {
    const size_t fraction = DigitsAt(text, at + 1);
    if (fraction == 0) return false;
    at += 1 + fraction;
  }
  if (at < text.size() && (text[at] == 'e' || text[at] == 'E')) {
    ++at;
    if (at < text.size() && (text[at] == '+' || text[at] == '-')) ++at;
    const size_t exponent = DigitsAt(text, at);
    if (exponent == 0) return false;
    at += exponent;
  }
  return at == text.size();
}

void AppendJsonValue(uint32_t type, std::string_view text, std::string* out) {
  if (type == kBoolOid && (text == "t" || text == "f")) {
    out->append(text == "t" ? "true" : "false");
    return;
  }
  if (type == kJsonOid || type == kJsonbOid) {
    // Line ends in JSON stand between its values only; a row is one line.
    for (const char c : text) out->push_back(c == '\n' || c == '\r' ? ' ' : c);
    return;
  }
  // NaN, infinities and amounts of money are no numbers to JSON.
  if (IsNumber(type) && IsJsonNumber(text)) {
    out->append(text);
    return;
  }
  if (const uint32_t element = ElementType(type); element != 0) {
    const size_t before = out->size();
    if (ArrayText(text, element, out).Convert()) return;
    out->resize(before);
  }
  AppendQuotedJson(text, out);
}

std::vector<std::string> JsonKeysOf(const std::vector<Column>& columns) {
  std::set<std::string> taken;
  for (const Column& column : columns) taken.insert(column.name);
  std::vector<std::string> keys;
  std::set<std::string> used;
  for (const Column& column : columns) {
    std::string name = column.name;
    for (int number = 2; !used.insert(name).second; ++number) {
      name = column.name + "_" + std::to_string(number);
      if (taken.contains(name)) name = column.name;  // another column's own
    }
    keys.push_back(QuoteJson(name));
  }
  return keys;
}

std::unique_ptr<RowFormat> MakeJsonFormat(std::vector<Column> columns) {
  return std::make_unique<JsonFormat>(std::move(columns));
}

}  // namespace tusk::sql::shell
