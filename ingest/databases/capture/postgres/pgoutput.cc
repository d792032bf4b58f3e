#include "ingest/databases/capture/postgres/pgoutput.h"

#include <array>
#include <charconv>
#include <cstdio>

namespace tusk::databases::capture::pgoutput {
namespace {

// PostgreSQL counts from 2000-01-01.
constexpr uint64_t kEpochMicros = 946'684'800'000'000;

// After the first read beyond the end, it is failed and returns zeros.
class MessageReader {
 public:
  explicit MessageReader(std::string_view bytes) : rest_(bytes) {}

  bool ok() const { return ok_; }
  bool is_at_end() const { return rest_.empty(); }
  void Require(bool condition) { ok_ = ok_ && condition; }

  std::string_view Bytes(uint64_t size) {
    Require(size <= rest_.size());
    if (!ok_) return {};
    const std::string_view bytes = rest_.substr(0, size);
    rest_.remove_prefix(size);
    return bytes;
  }
  template <class Integer>
  Integer Number() {
    uint64_t number = 0;
    for (const char byte : Bytes(sizeof(Integer))) number = number << 8 | static_cast<uint8_t>(byte);
    return static_cast<Integer>(number);
  }
  std::string_view Text() {
    const std::string_view text = Bytes(rest_.find('\0'));
    Bytes(1);
    return text;
  }
  void SkipRest() { rest_ = {}; }

 private:
  std::string_view rest_;
  bool ok_ = true;
};

void ReadTuple(MessageReader& in, std::vector<Value>* row) {
  for (auto left = in.Number<uint16_t>(); left > 0 && in.ok(); --left) {
    const char kind = in.Number<char>();
    in.Require(kind == 'n' || kind == 'u' || kind == 't');
    row->push_back(kind == 't' ? Value{Value::Kind::kText, in.Bytes(in.Number<uint32_t>())}
                               : Value{kind == 'n' ? Value::Kind::kNull : Value::Kind::kUnchanged});
  }
}

void ReadRelation(MessageReader& in, Message* message) {
  message->relation = in.Number<uint32_t>();
  // The catalog tells the schema, the name and the kind of the replica identity.
  in.Text();
  in.Text();
  in.Bytes(1);
  for (auto left = in.Number<uint16_t>(); left > 0 && in.ok(); --left) {
    RelationColumn& column = message->columns.emplace_back();
    column.is_identity = (in.Number<uint8_t>() & 1) != 0;
    column.name = in.Text();
    column.type = in.Number<uint32_t>();
    column.modifier = in.Number<int32_t>();
  }
}

void ReadChange(MessageReader& in, Message* message) {
  message->relation = in.Number<uint32_t>();
  char part = in.Number<char>();
  const bool has_old_row = part == 'K' || part == 'O';
  message->is_old_row_whole = part == 'O';
  if (has_old_row) ReadTuple(in, &message->old_row);
  if (message->kind == Message::Kind::kDelete) return in.Require(has_old_row);
  if (has_old_row) part = in.Number<char>();
  in.Require(part == 'N' && !(has_old_row && message->kind == Message::Kind::kInsert));
  ReadTuple(in, &message->row);
}

void ReadLogicalMessage(MessageReader& in, Message* message) {
  using Kind = Message::Kind;
  switch (const char type = in.Number<char>()) {
    case 'B':
      message->kind = Kind::kBegin;
      message->lsn = in.Number<Lsn>();
      message->commit_time_us = static_cast<int64_t>(in.Number<uint64_t>() + kEpochMicros);
      in.Number<uint32_t>();  // the transaction's id
      break;
    case 'C':
      message->kind = Kind::kCommit;
      in.Bytes(1 + sizeof(Lsn));  // flags, and the start of the commit record
      message->lsn = in.Number<Lsn>();
      in.Number<uint64_t>();  // the time, as in Begin
      break;
    case 'R':
      message->kind = Kind::kRelation;
      ReadRelation(in, message);
      break;
    case 'I':
    case 'U':
    case 'D':
      message->kind = type == 'I' ? Kind::kInsert : type == 'U' ? Kind::kUpdate : Kind::kDelete;
      ReadChange(in, message);
      break;
    case 'T': {
      message->kind = Kind::kTruncate;
      auto left = in.Number<uint32_t>();
      in.Bytes(1);  // CASCADE and RESTART IDENTITY
      for (; left > 0 && in.ok(); --left) message->truncated.push_back(in.Number<uint32_t>());
      break;
    }
    default:
      message->kind = Kind::kOther;
      in.Require(type == 'O' || type == 'Y' || type == 'M');
      in.SkipRest();
  }
}

void AppendBigEndian(uint64_t number, std::string* out) {
  for (int shift = 56; shift >= 0; shift -= 8) *out += static_cast<char>(number >> shift);
}

}  // namespace

std::string LsnText(Lsn lsn) {
  std::array<char, 20> text{};
  std::snprintf(text.data(), text.size(), "%X/%X", static_cast<unsigned>(lsn >> 32), static_cast<unsigned>(lsn));
  return text.data();
}

std::optional<Lsn> ParseLsn(std::string_view text) {
  const char* const end = text.data() + text.size();
  uint32_t high = 0, low = 0;
  const auto first = std::from_chars(text.data(), end, high, 16);
  if (first.ec != std::errc() || first.ptr == end || *first.ptr != '/') return std::nullopt;
  const auto second = std::from_chars(first.ptr + 1, end, low, 16);
  if (second.ec != std::errc() || second.ptr != end) return std::nullopt;
  return Lsn{high} << 32 | low;
}

Status Decode(std::string_view bytes, Message* message) {
  message->columns.clear();
  message->old_row.clear();
  message->row.clear();
  message->truncated.clear();
  MessageReader in(bytes);
  const char type = in.Number<char>();
  if (type == 'k') {
    message->kind = Message::Kind::kKeepalive;
    message->lsn = in.Number<Lsn>();
    in.Bytes(sizeof(uint64_t) + 1);  // the server's clock, and whether it wants a reply
  } else {
    in.Require(type == 'w');
    in.Bytes(3 * sizeof(uint64_t));  // two positions, and the server's clock
    ReadLogicalMessage(in, message);
  }
  if (in.ok() && in.is_at_end()) return OkStatus();
  return Corruption("PostgreSQL has sent a replication message of " + std::to_string(bytes.size()) + " bytes that is not valid");
}

std::string EncodeStatusUpdate(Lsn received, Lsn confirmed, int64_t now_us, bool wants_reply) {
  std::string body = "r";
  for (const uint64_t number : {received, confirmed, confirmed, static_cast<uint64_t>(now_us) - kEpochMicros})
    AppendBigEndian(number, &body);
  return body + static_cast<char>(wants_reply);
}

}  // namespace tusk::databases::capture::pgoutput
