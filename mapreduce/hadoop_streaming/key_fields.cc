#include "mapreduce/hadoop_streaming/key_fields.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "mapreduce/records/codec.h"

namespace tusk::mr {
namespace {

constexpr std::string_view kBlanks = " \t\n";

// The next word, which `text` loses.
std::string_view TakeWord(std::string_view& text) {
  text.remove_prefix(std::min(text.find_first_not_of(kBlanks), text.size()));
  const std::string_view word = text.substr(0, text.find_first_of(kBlanks));
  text.remove_prefix(word.size());
  return word;
}

// "n", "r", both or none of them at the front.
void TakeOrder(std::string_view& text, bool* numeric, bool* reverse) {
  for (; text.starts_with('n') || text.starts_with('r'); text.remove_prefix(1)) (text[0] == 'n' ? *numeric : *reverse) = true;
}

bool TakeNumber(std::string_view& text, uint32_t least, uint32_t* number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number);
  text.remove_prefix(static_cast<size_t>(end - text.data()));
  return error == std::errc() && *number >= least;
}

// FIELD[.CHARACTER][nr]
bool TakePosition(std::string_view& text, uint32_t min_char, uint32_t* field, uint32_t* character) {
  if (!TakeNumber(text, 1, field)) return false;
  if (!text.starts_with('.')) return true;
  text.remove_prefix(1);
  return TakeNumber(text, min_char, character);
}

void AppendText(std::string_view text, std::string* out) {
  using Codec = KeyCodec<std::string_view>;
  const size_t begin = out->size();
  out->resize(begin + Codec::MaxBytes(text));
  out->resize(static_cast<size_t>(Codec::Put<false>(text, out->data() + begin) - out->data()));
}

void Invert(std::string& bytes, size_t from) {
  for (size_t i = from; i < bytes.size(); ++i) bytes[i] = static_cast<char>(~bytes[i]);
}

// Of "-012.50": the sign, how many digits the whole part has, its digits and those behind the point. What is no number is 0.
void AppendNumber(std::string_view text, std::string* out) {
  constexpr std::string_view kDigits = "0123456789";
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  const bool negative = text.starts_with('-');
  if (negative) text.remove_prefix(1);
  text.remove_prefix(std::min(text.find_first_not_of('0'), text.size()));
  const std::string_view whole = text.substr(0, text.find_first_not_of(kDigits));
  text.remove_prefix(whole.size());
  std::string_view fraction = text.starts_with('.') ? text.substr(1) : "";
  fraction = fraction.substr(0, fraction.find_first_not_of(kDigits));
  fraction = fraction.substr(0, fraction.find_last_not_of('0') + 1);
  if (whole.empty() && fraction.empty()) {
    *out += '\1';
    return;
  }
  const size_t begin = out->size();
  *out += '\2';
  out->append(EncodeKey<uint32_t>(static_cast<uint32_t>(whole.size()))).append(whole).append(fraction) += '\0';
  if (!negative) return;
  Invert(*out, begin + 1);
  (*out)[begin] = '\0';
}

}  // namespace

Result<KeyFields::Field> KeyFields::ParseField(std::string_view text) {
  Field field;
  std::string_view rest = text;
  bool good = TakePosition(rest, 1, &field.begin_field, &field.begin_char);
  TakeOrder(rest, &field.numeric, &field.reverse);
  if (good && rest.starts_with(',')) {
    rest.remove_prefix(1);
    good = TakePosition(rest, 0, &field.end_field, &field.end_char);
    TakeOrder(rest, &field.numeric, &field.reverse);
  }
  if (good && rest.empty()) return field;
  return InvalidArgument("-k" + std::string(text) +
                         " names no part of a key; write -kFIELD[.CHARACTER][,FIELD[.CHARACTER]] and n for " +
                         "numbers, r for the largest first: -k2,2nr");
}

Result<KeyFields> KeyFields::Parse(std::string_view options, std::string separator) {
  if (separator.empty()) return InvalidArgument("the separator of a key's fields is empty");
  KeyFields parsed;
  parsed.separator_ = std::move(separator);
  Field all;  // for fields that do not say how they are ordered
  for (std::string_view word; !(word = TakeWord(options)).empty();) {
    if (word.starts_with("-k")) {
      TUSK_ASSIGN(const Field field, ParseField(word.size() > 2 ? word.substr(2) : TakeWord(options)));
      parsed.fields_.push_back(field);
      continue;
    }
    std::string_view order = word.substr(1);
    TakeOrder(order, &all.numeric, &all.reverse);
    if (word.size() < 2 || word[0] != '-' || !order.empty()) {
      return InvalidArgument("\"" + std::string(word) + "\" says nothing about keys; there are -kFIELD,FIELD, -n and -r");
    }
  }
  for (Field& field : parsed.fields_) {
    if (field.numeric || field.reverse) continue;
    field.numeric = all.numeric;
    field.reverse = all.reverse;
  }
  if (parsed.fields_.empty() && (all.numeric || all.reverse)) parsed.fields_.push_back(all);
  return parsed;
}

std::vector<size_t> KeyFields::FieldStarts(std::string_view key) const {
  std::vector<size_t> starts{0};
  for (size_t at = 0; (at = key.find(separator_, at)) != std::string_view::npos;) starts.push_back(at += separator_.size());
  return starts;
}

KeyFields::Part KeyFields::Find(const Field& field, std::string_view key, const std::vector<size_t>& starts) const {
  if (field.begin_field > starts.size()) return {{}, true};
  const size_t begin = starts[field.begin_field - 1] + field.begin_char - 1;
  if (begin >= key.size()) return {{}, true};
  size_t end = key.size();
  if (field.end_field != 0 && field.end_field <= starts.size()) {
    if (field.end_char != 0) {
      end = std::min(end, starts[field.end_field - 1] + field.end_char);
    } else if (field.end_field < starts.size()) {
      end = starts[field.end_field] - separator_.size();
    }
  }
  return {key.substr(begin, std::max(begin, end) - begin), false};
}

uint32_t KeyFields::Partition(std::string_view key, uint32_t partitions) const {
  uint32_t hash = 0;
  const auto add = [&hash](std::string_view text) {
    for (const char c : text) hash = 31 * hash + static_cast<uint32_t>(static_cast<signed char>(c));
  };
  if (fields_.empty()) add(key);
  const std::vector<size_t> starts = FieldStarts(key);
  for (const Field& field : fields_) add(Find(field, key, starts).text);
  return (hash & INT32_MAX) % partitions;
}

std::string KeyFields::Order(std::string_view key) const {
  if (fields_.empty()) return std::string(key);
  std::string order;
  const std::vector<size_t> starts = FieldStarts(key);
  for (const Field& field : fields_) {
    const Part part = Find(field, key, starts);
    const size_t begin = order.size();
    order += part.missing ? '\0' : '\1';
    if (!part.missing) (field.numeric ? AppendNumber : AppendText)(part.text, &order);
    if (field.reverse) Invert(order, begin);
  }
  return order;
}

}  // namespace tusk::mr
