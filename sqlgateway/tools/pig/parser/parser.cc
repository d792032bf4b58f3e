#include "sqlgateway/tools/pig/parser/parser.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/encoding.h"
#include "sqlgateway/tools/pig/parser/alias_mask.h"

namespace tusk::sql::pig {
namespace {

constexpr size_t kMaxOpenTexts = 32;

std::vector<std::string> NamesOf(const TreeBuilder& builder, const grammar::Node& node) {
  std::vector<std::string> names;
  for (const grammar::Node& child : node.children) names.emplace_back(builder.Spelling(child));
  return names;
}

bool EndsWithQuit(const std::vector<syntax::Statement>& statements) {
  return !statements.empty() && statements.back().kind == syntax::StatementKind::kCommand && statements.back().text == "quit";
}

bool AssignsAlias(const syntax::Statement& statement, const std::string& alias) {
  return statement.alias == alias || std::ranges::count(statement.branches, alias, &syntax::SplitBranch::alias) > 0;
}

}  // namespace

ScriptReader::ScriptReader(ScriptHost host) : host_(std::move(host)), parameters_(host_.run_command) {}

Status ScriptReader::AddParameter(std::string_view assignment) {
  return parameters_.ReadAssignments(SourceText({"-p", 1, 1}, assignment));
}

Status ScriptReader::AddParameterFile(const std::string& path) {
  TUSK_ASSIGN(const SourceText source, Open(path));
  return parameters_.ReadAssignments(source);
}

Result<SourceText> ScriptReader::Open(const std::string& path) const {
  TUSK_ASSIGN(const std::string bytes, host_.read_file(path));
  return DecodeScript(bytes, path);
}

Result<std::vector<syntax::Statement>> ScriptReader::Read(const SourceText& substituted) {
  Statements statements;
  expanded_bytes_ = 0;
  TUSK_TRY(Append(substituted, &statements));
  return statements;
}

Result<std::vector<syntax::Statement>> ScriptReader::ReadExecuted(const syntax::Statement& exec) const {
  ScriptReader reader(host_);
  reader.parameters_ = parameters_;
  Statements statements;
  TUSK_TRY(reader.AppendScript(exec, &statements));
  return statements;
}

Status ScriptReader::Append(const SourceText& substituted, Statements* out) {
  bool ends_early = false;
  TUSK_ASSIGN(const std::vector<Node> nodes, grammar::ParseStatements(substituted, &ends_early));
  const TreeBuilder builder(substituted);
  for (const Node& node : nodes) {
    if (EndsWithQuit(*out)) break;
    if (node.tag == grammar::Tag::kAssignment) {
      TUSK_TRY(AppendAssignment(builder, node, out));
    } else if (node.tag == grammar::Tag::kVerb) {
      TUSK_TRY(AppendVerb(builder, node, out));
    } else if (node.tag == grammar::Tag::kMacro) {
      TUSK_TRY(Define(builder, node));
    } else {
      TUSK_ASSIGN(const std::string path, builder.Unquote(node.children[0]));
      TUSK_TRY(Import(builder.At(node), path, out));
    }
  }
  return OkStatus();
}

// The parameters that the nested text declares end with it.
Status ScriptReader::AppendNested(const Position& at, const std::string& name, const SourceText& source, Parameters parameters,
                                  Statements* out) {
  // A text counts as at least this long, which bounds the number of calls.
  constexpr size_t kMinCountedBytes = 256;
  if (std::ranges::count(open_, name) > 0) return ErrorAt(at, name + " uses itself");
  if (open_.size() == kMaxOpenTexts)
    return ErrorAt(at, "macros and files are nested more than 32 deep", Code::kResourceExhausted);
  TUSK_ASSIGN(const SourceText substituted, parameters.Substitute(source));
  expanded_bytes_ += std::max({substituted.text().size(), source.text().size(), kMinCountedBytes});
  if (expanded_bytes_ > kMaxScriptBytes)
    return ErrorAt(at, "macros and files expand to more than 4 MiB", Code::kResourceExhausted);
  open_.push_back(name);
  std::swap(parameters, parameters_);
  Status status = Append(substituted, out);
  std::swap(parameters, parameters_);
  open_.pop_back();
  return status;
}

Status ScriptReader::AppendAssignment(const TreeBuilder& builder, const Node& node, Statements* out) {
  const Node& value = node.children.back();
  const std::vector<std::string> aliases =
      node.children.size() > 1 ? NamesOf(builder, node.children[0]) : std::vector<std::string>();
  if (value.tag == grammar::Tag::kMacroCall) return Expand(builder, value, aliases, out);
  if (aliases.size() > 1) return ErrorAt(builder.At(node), "only a macro can assign several aliases");
  if (value.tag == grammar::Tag::kOperator)
    return builder.BuildOperator(value, aliases.empty() ? "" : aliases[0], &history_, out);
  if (aliases.empty()) return ErrorAt(builder.At(value), "expected an operator after =>");
  out->push_back(
      {builder.At(node), syntax::StatementKind::kAlias, aliases[0], {{builder.At(value), std::string(builder.Spelling(value))}}});
  history_.latest = aliases[0];
  return OkStatus();
}

Status ScriptReader::AppendVerb(const TreeBuilder& builder, const Node& node, Statements* out) {
  TUSK_ASSIGN(syntax::Statement verb, builder.BuildVerb(node, history_));
  if (verb.kind == syntax::StatementKind::kCommand && verb.text == "run") {
    TUSK_TRY(AppendScript(verb, out));
    if (EndsWithQuit(*out)) out->pop_back();
  } else if (verb.kind == syntax::StatementKind::kSet && verb.words.size() == 2 && verb.words[0] == "pig.import.search.path") {
    import_search_path_ = verb.words[1];
  } else {
    out->push_back(std::move(verb));
  }
  return OkStatus();
}

Status ScriptReader::AppendScript(const syntax::Statement& verb, Statements* out) {
  const std::vector<std::string>& words = verb.words;
  if (words.size() % 2 == 0) return ErrorAt(verb.at, "expected " + verb.text + " [-param NAME=VALUE] [-param_file FILE] SCRIPT");
  ScriptReader called(host_);
  called.parameters_ = parameters_;
  for (size_t i = 0; i + 1 < words.size(); i += 2) {
    if (words[i] != "-param" && words[i] != "-param_file") return ErrorAt(verb.at, verb.text + " has no option " + words[i]);
    if (words[i] == "-param_file") TUSK_TRY(called.AddParameterFile(words[i + 1]).WithContext(PositionText(verb.at)));
  }
  for (size_t i = 0; i + 1 < words.size(); i += 2) {
    if (words[i] == "-param") TUSK_TRY(called.AddParameter(words[i + 1]).WithContext(PositionText(verb.at)));
  }
  const Result<SourceText> source = Open(words.back());
  if (!source.ok()) return source.status().WithContext(PositionText(verb.at));
  return AppendNested(verb.at, "the script " + words.back(), *source, std::move(called.parameters_), out);
}

Status ScriptReader::Import(const Position& at, const std::string& path, Statements* out) {
  if (imported_.contains(path)) return OkStatus();
  Result<SourceText> source = Open(path);
  for (std::string_view rest = import_search_path_; source.status().code() == Code::kNotFound && !rest.empty();) {
    const std::string directory(rest.substr(0, rest.find(',')));
    rest.remove_prefix(std::min(directory.size() + 1, rest.size()));
    if (Result<SourceText> found = Open(directory + "/" + path); found.status().code() != Code::kNotFound)
      source = std::move(found);
  }
  if (!source.ok()) return source.status().WithContext(PositionText(at));
  imported_.insert(path);
  // A file of macros may also declare the parameters that they use.
  TUSK_ASSIGN(const SourceText substituted, parameters_.Substitute(*source));
  expanded_bytes_ += substituted.text().size();
  if (open_.size() == kMaxOpenTexts || expanded_bytes_ > kMaxScriptBytes)
    return ErrorAt(at, "imports are nested more than 32 deep, or are larger than 4 MiB", Code::kResourceExhausted);
  open_.push_back(path);
  Status status = Append(substituted, out);
  open_.pop_back();
  return status;
}

Status ScriptReader::Define(const TreeBuilder& builder, const Node& node) {
  const std::string name(builder.Spelling(node.children[0]));
  if (std::ranges::any_of(open_, [](const std::string& text) { return text.starts_with("the macro "); }))
    return ErrorAt(builder.At(node), "the macro " + name + " is defined inside another one");
  Position start = builder.At(node.children[3]);
  ++start.column;
  const std::string_view body = builder.Spelling(node.children[3]);
  Macro macro{NamesOf(builder, node.children[1]), NamesOf(builder, node.children[2]),
              SourceText(start, body.substr(1, body.size() - 2))};
  if (!macros_.emplace(name, std::move(macro)).second)
    return ErrorAt(builder.At(node), "the macro " + name + " is already defined");
  return OkStatus();
}

Status ScriptReader::Expand(const TreeBuilder& builder, const Node& call, const std::vector<std::string>& results,
                            Statements* out) {
  const Position at = builder.At(call);
  const std::string name(builder.Spelling(call.children[0]));
  const auto found = macros_.find(name);
  if (found == macros_.end()) return ErrorAt(at, "the macro " + name + " is not defined; DEFINE or IMPORT it before it is used");
  Macro& macro = found->second;
  if (call.children.size() - 1 != macro.parameters.size() || results.size() != macro.results.size()) {
    return ErrorAt(at, "the macro " + name + " has " + std::to_string(macro.parameters.size()) + " parameters and " +
                           std::to_string(macro.results.size()) + " results, but the call has " +
                           std::to_string(call.children.size() - 1) + " and " + std::to_string(results.size()));
  }
  AliasMask mask{"macro_" + name + "_", "_" + std::to_string(macro.calls++), {results.begin(), results.end()}};
  Parameters parameters = parameters_;
  for (size_t i = 0; i < macro.parameters.size(); ++i) {
    std::string argument(builder.Spelling(call.children[i + 1]));
    mask.kept.insert(argument);
    if (call.children[i + 1].tag == grammar::Tag::kText) {
      // The argument loses its quotes and the escapes of quotes. The body's text keeps all other escapes.
      argument = argument.substr(1, argument.size() - 2);
      std::string bare;
      for (size_t j = 0; j < argument.size(); ++j) {
        if (argument.compare(j, 2, "\\'") != 0) bare += argument[j];
      }
      argument = std::move(bare);
    }
    parameters.Set(macro.parameters[i], std::move(argument));
  }
  for (size_t i = 0; i < results.size(); ++i) parameters.Set(macro.results[i], results[i]);
  Statements body;
  if (const Status status = AppendNested(at, "the macro " + name, macro.body, std::move(parameters), &body); !status.ok())
    return {status.code(), status.message() + "\n  in the macro " + name + ", called at " + PositionText(at)};
  for (size_t i = 0; i < results.size(); ++i) {
    if (std::ranges::none_of(body, [&](const syntax::Statement& statement) { return AssignsAlias(statement, results[i]); }))
      return ErrorAt(at, "the macro " + name + " does not assign its result $" + macro.results[i]);
    history_.latest = results[i];
  }
  TUSK_TRY(MaskAliases(mask, body));
  out->insert(out->end(), std::make_move_iterator(body.begin()), std::make_move_iterator(body.end()));
  return OkStatus();
}

Result<SourceText> DecodeScript(std::string_view bytes, const std::string& file) {
  const std::string name = file.empty() ? "the script" : file;
  if (bytes.size() > kMaxScriptBytes) return ResourceExhausted(name + " is larger than 4 MiB, which is the limit for a script");
  TUSK_ASSIGN(text::TextDecoder decoder, text::TextDecoder::Make(""));
  std::string decoded;
  TUSK_TRY(decoder.Decode(bytes, true, &decoded).WithContext(name));
  if (decoded.starts_with(text::kUtf8ByteOrderMark)) decoded.erase(0, text::kUtf8ByteOrderMark.size());
  // A carriage return ends a line, alone or before a line feed.
  std::string lines;
  for (size_t at = 0; at < decoded.size(); ++at) {
    if (decoded.compare(at, 2, "\r\n") != 0) lines += decoded[at] == '\r' ? '\n' : decoded[at];
  }
  return SourceText({file, 1, 1}, lines);
}

bool EndsInsideStatement(std::string_view text) {
  // A parameter can stand for a name or a number, and a name is possible in more places.
  std::string plain(text);
  std::ranges::replace(plain, '$', 'p');
  bool ends_early = false;
  return !grammar::ParseStatements(SourceText({"", 1, 1}, plain), &ends_early).ok() &&
         (ends_early || (plain.find(';') == std::string::npos && !text.starts_with('%')));
}

Result<std::vector<syntax::Statement>> ParseScript(std::string_view text) {
  const auto refuse = [](const std::string& what) -> Result<std::string> { return NotFound("there is no access to " + what); };
  ScriptReader reader({refuse, refuse});
  TUSK_ASSIGN(const SourceText source, DecodeScript(text, ""));
  TUSK_ASSIGN(const SourceText substituted, reader.Substitute(source));
  return reader.Read(substituted);
}

Result<std::vector<syntax::Field>> ParseSchema(std::string_view text) {
  if (text.size() > kMaxScriptBytes) return ResourceExhausted("the schema is larger than 4 MiB");
  const SourceText source({"", 1, 1}, text);
  TUSK_ASSIGN(const std::vector<grammar::Node> nodes, grammar::ParseFields(source));
  std::vector<syntax::Field> fields;
  for (const grammar::Node& node : nodes) {
    TUSK_ASSIGN(fields.emplace_back(), TreeBuilder(source).BuildField(node));
  }
  return fields;
}

}  // namespace tusk::sql::pig
