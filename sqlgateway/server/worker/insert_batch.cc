#include "sqlgateway/server/worker/insert_batch.h"

#include <algorithm>
#include <utility>

#include "common/base/byte_codec.h"
#include "sqlgateway/server/worker/client_messages.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::worker {
namespace {

constexpr size_t kMaxBatchBytes = 16 << 20, kMaxBatchRows = 100'000;

size_t IntegerBytes(uint32_t type) {
  return type == types::oid::kInt2 ? 2 : type == types::oid::kInt4 ? 4 : type == types::oid::kInt8 ? 8 : 0;
}

// Drivers choose the smallest integer type for each value. Returns false if the value does not go with those before it.
bool AddToForm(uint32_t type, bool is_binary, std::optional<std::string>* value, InsertBatch::ParameterForm* form) {
  if (type == types::oid::kUnknown) type = 0;
  if (const size_t bytes = IntegerBytes(type); bytes > 0 && (*value ? is_binary : form->type == types::oid::kInt8)) {
    if (*value && (*value)->size() != bytes) return false;
    if (*value) (*value)->insert(0, 8 - bytes, ((*value)->front() & 0x80) != 0 ? '\xFF' : '\0');
    type = types::oid::kInt8;
  }
  if (!*value && type == 0) return true;
  const bool has_integer_nulls = !form->binary && IntegerBytes(form->type) > 0 && type == types::oid::kInt8;
  if (*form == InsertBatch::ParameterForm() || has_integer_nulls) form->type = type;
  if (*value && !form->binary) form->binary = is_binary;
  return form->type == type && (!*value || form->binary == is_binary);
}

}  // namespace

bool InsertBatch::Take(const Message& message, const std::map<std::string, PreparedStatement>& statements) {
  using namespace std::string_view_literals;
  const bool is_full = bytes_ >= kMaxBatchBytes || rows_.size() >= kMaxBatchRows;
  bool continues = false;
  switch (message.type) {
    case 'P': continues = !rows_.empty() && open_.messages.empty() && TakeParse(message.body, statements); break;
    case 'B': continues = !is_bound() && !is_full && TakeBind(message.body, statements); break;
    case 'D': continues = is_bound() && open_.messages.back().type == 'B' && message.body == "P\0"sv; break;
    case 'E': continues = is_bound() && message.body.size() == 5 && message.body.front() == '\0'; break;
    default: break;
  }
  if (!continues) return false;
  bytes_ += message.body.size();
  open_.messages.push_back(message);
  if (message.type == 'E') rows_.push_back(std::exchange(open_, {}));
  return true;
}

bool InsertBatch::TakeParse(std::string_view body, const std::map<std::string, PreparedStatement>& statements) {
  const std::optional<ParseRequest> request = DecodeParse(body);
  if (!request || request->statement.sql != text_) return false;
  if (!request->name.empty() && (statements.contains(request->name) || prepared_.contains(request->name))) return false;
  prepared_[request->name] = request->statement;
  open_.prepared.emplace(request->name, request->statement);
  return true;
}

bool InsertBatch::TakeBind(std::string_view body, const std::map<std::string, PreparedStatement>& statements) {
  // The unnamed portal comes first, and then the name of the statement.
  if (!body.starts_with('\0')) return false;
  const std::string name(body.substr(1, body.find('\0', 1) - 1));
  const auto& source = prepared_.contains(name) ? prepared_ : statements;
  const auto found = source.find(name);
  if (found == source.end()) return false;
  const PreparedStatement& statement = found->second;
  if (rows_.empty()) {
    std::optional<dialect::ParameterRow> insert = dialect::FindParameterRow(statement.sql);
    if (!insert) return false;
    text_ = statement.sql;
    insert_ = std::move(*insert);
    forms_.assign(insert_.parameters, {});
  }
  std::optional<BindRequest> request = statement.sql == text_ ? DecodeBind(body) : std::nullopt;
  if (!request || request->values.size() != forms_.size() || statement.parameter_types.size() > forms_.size()) return false;
  std::vector<ParameterForm> forms = forms_;
  for (size_t i = 0; i < forms.size(); ++i) {
    const uint32_t type = i < statement.parameter_types.size() ? statement.parameter_types[i] : 0;
    if (!AddToForm(type, request->IsBinary(i), &request->values[i], &forms[i])) return false;
  }
  forms_ = std::move(forms);
  open_.values = std::move(request->values);
  return true;
}

std::string BinaryArrayOf(std::span<const InsertBatch::Row> rows, size_t parameter, uint32_t element_type) {
  const bool has_null = std::ranges::any_of(rows, [parameter](const InsertBatch::Row& row) { return !row.values[parameter]; });
  std::string array;
  // The header has the number of dimensions, a flag, the type, and the length and lower bound of the dimension.
  for (const uint32_t word : {1u, has_null ? 1u : 0u, element_type, static_cast<uint32_t>(rows.size()), 1u})
    AppendBigEndian32(word, &array);
  for (const InsertBatch::Row& row : rows) {
    const std::optional<std::string>& value = row.values[parameter];
    AppendBigEndian32(value ? static_cast<uint32_t>(value->size()) : UINT32_MAX, &array);
    if (value) array += *value;
  }
  return array;
}

}  // namespace tusk::sql::worker
