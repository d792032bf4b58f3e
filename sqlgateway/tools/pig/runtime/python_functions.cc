#include "sqlgateway/tools/pig/runtime/python_functions.h"

#include <utility>

#include <duckdb/execution/expression_executor_state.hpp>
#include <duckdb/main/client_context.hpp>
#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/text/hex.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/tools/pig/compiler/schema.h"
#include "sqlgateway/tools/pig/parser/parser.h"
#include "sqlgateway/tools/pig/runtime/child_program.h"
#include "sqlgateway/tools/pig/runtime/python_host.h"
#include "sqlgateway/tools/pig/runtime/storage.h"
#include "sqlgateway/tools/pig/runtime/vectors.h"

namespace tusk::sql::pig {
namespace {

class PythonInterpreter final : public duckdb::FunctionLocalState {
 public:
  bool is_started() const { return program_ != nullptr; }

  Status Start(std::string_view description, std::function<bool()> is_stopped) {
    mr::FilterProcess::Options options;
    options.what = "interpreter of Python functions";
    options.words = {"python3", "-b", "-B", "-c", kPythonHost};
    // Every task must see the same order in a set of strings.
    options.environment = {"PYTHONHASHSEED=0"};
    options.on_line = [this](std::string_view line) {
      reply_ = line;
      return OkStatus();
    };
    TUSK_ASSIGN(program_, ChildProgram::Start(std::move(options), std::move(is_stopped)));
    return program_->Write(std::string(description) + "\n");
  }

  // Returns the parts of the reply, which are valid until the next call.
  Result<std::vector<text::JsonMember>> Ask(std::string_view request) {
    TUSK_TRY(program_->Write(request));
    TUSK_TRY(program_->Await([this] { return !reply_.empty(); }));
    answered_ = std::exchange(reply_, "");
    std::vector<text::JsonMember> parts;
    TUSK_ASSIGN(const text::JsonText reply, text::ParseJsonValue(answered_, &parts));
    if (reply.kind != text::JsonKind::kString) return parts;
    std::string buffer;
    TUSK_ASSIGN(const std::string_view message, text::JsonContent(reply, &buffer));
    return Refuse(sqlstate::kInvalidParameter, std::string(message));
  }

 private:
  std::string reply_, answered_;
  std::unique_ptr<ChildProgram> program_;
};

std::string PythonTypeJson(const Field& type) {
  std::string json = "[\"" + TypeWord(type) + "\"";
  if (type.type == TypeKind::kBag || type.type == TypeKind::kMap) return json + "," + PythonTypeJson(ElementOf(type)) + "]";
  for (const Field& child : type.children) json += "," + PythonTypeJson(child);
  return json + "]";
}

// Jython has only doubles, and Pig passes them on unchanged where the schema says float.
void WidenFloats(Schema* fields) {
  for (Field& field : *fields) {
    if (field.type == TypeKind::kFloat) field.type = TypeKind::kDouble;
    WidenFloats(&field.children);
  }
}

}  // namespace

Status PythonFiles::Register(const std::string& path, std::string_view source, bool is_jython, const std::string& prefix,
                             const std::function<bool()>& is_stopped) {
  const std::string file = "{\"path\":" + QuoteJson(path) + ",\"jython\":" + (is_jython ? "true" : "false") + ",\"source\":\"" +
                           text::ToHex(source) + "\"";
  PythonInterpreter interpreter;
  TUSK_TRY(interpreter.Start(file + "}", is_stopped));
  TUSK_ASSIGN(const auto listed, interpreter.Ask(""));
  for (const text::JsonMember& member : listed) {
    std::string buffer;
    TUSK_ASSIGN(const std::string_view name, text::JsonContent(member.key, &buffer));
    Function& function = functions_[(prefix.empty() ? "" : prefix + ".") + std::string(name)];
    function = {file + ",\"function\":" + std::string(member.key.text), std::nullopt, is_jython};
    if (member.value.kind == text::JsonKind::kNull) continue;
    TUSK_ASSIGN(function.output_schema, text::JsonContent(member.value, &buffer));
  }
  return OkStatus();
}

Result<std::optional<Field>> PythonFiles::Find(const Position& at, const std::string& name) const {
  const auto found = functions_.find(name);
  if (found == functions_.end()) return std::optional<Field>();
  const std::optional<std::string>& declared = found->second.output_schema;
  if (!declared)
    return ErrorAt(at, name + " uses @outputSchemaFunction, which is not supported; use @outputSchema", Code::kUnimplemented);
  if (declared->empty()) return std::optional(Field{.type = TypeKind::kBytearray});
  Result<Schema> fields = ParseSchema(*declared);
  if (fields.ok()) fields = DeclaredSchema(*fields);
  if (!fields.ok()) return ErrorAt(at, "cannot read the @outputSchema of " + name + ": " + fields.status().message());
  if (found->second.is_jython) WidenFloats(&*fields);
  return std::optional(fields->size() == 1 ? fields->front() : Field{.type = TypeKind::kTuple, .children = *fields});
}

Result<std::string> PythonFiles::Call(const Position& at, const std::string& name, const std::vector<Field>& types,
                                      const std::vector<std::string>& arguments) const {
  TUSK_ASSIGN(const std::optional<Field> result, Find(at, name));
  if (!result) return ErrorAt(at, "there is no Python function " + name, Code::kNotFound);
  std::string description = functions_.at(name).description + ",\"result\":" + PythonTypeJson(*result) + ",\"arguments\":[",
              values;
  for (size_t i = 0; i < types.size(); ++i) {
    description += (i > 0 ? "," : "") + PythonTypeJson(types[i]);
    values += ", CAST(" + arguments[i] + " AS " + SqlType(types[i]) + ")";
  }
  return FormatSql("pig_python({}, CAST(NULL AS {}){})", SqlString(description + "]}", text::SqlDialect::kDuckDb),
                   RawSql(SqlType(*result)), RawSql(values));
}

duckdb::unique_ptr<duckdb::FunctionLocalState> MakePythonState(duckdb::ExpressionState&, const duckdb::BoundFunctionExpression&,
                                                               duckdb::FunctionData*) {
  return duckdb::make_uniq<PythonInterpreter>();
}

void CallPython(duckdb::DataChunk& in, duckdb::ExpressionState& state, duckdb::Vector& out) {
  constexpr size_t kFirstArgument = 2;
  if (in.size() == 0) return;
  auto& interpreter = duckdb::ExecuteFunctionState::GetFunctionState(state)->Cast<PythonInterpreter>();
  if (!interpreter.is_started()) {
    engine::RaiseIfError(
        interpreter.Start(in.data[0].GetValue(0).ToString(), [&client = state.GetContext()] { return client.IsInterrupted(); }));
  }
  std::vector<Field> types;
  for (size_t i = kFirstArgument; i < in.ColumnCount(); ++i) {
    in.data[i].Flatten();
    types.push_back(FieldOf(in.data[i].GetType()));
  }
  std::string request = "[";
  for (size_t row = 0; row < in.size(); ++row) {
    request += row > 0 ? ",[" : "[";
    for (size_t i = 0; i < types.size(); ++i) {
      if (i > 0) request += ',';
      AppendJson(engine::ValueIn(in.data[kFirstArgument + i], row), types[i], JsonStyle::kPython, &request);
    }
    request += ']';
  }
  const auto results = engine::ValueOrRaise(interpreter.Ask(request + "]\n"));
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  duckdb::FlatVector::SetSize(out, in.size());
  const Field type = FieldOf(out.GetType());
  for (size_t row = 0; row < in.size(); ++row) {
    Losses losses;
    const text::JsonText& result = results.at(row).value;
    WriteDatum(DatumOfJson(result, type, &losses), type, engine::ValueOut(out, row));
    if (losses.values > 0)
      engine::Raise(sqlstate::kInvalidParameter, "a Python function returned " + std::string(result.text.substr(0, 100)) +
                                                     ", which is no valid " + TypeWord(type));
  }
}

}  // namespace tusk::sql::pig
