#include "ingest/write_api/names.h"

#include <charconv>

#include "common/base/json_text.h"

namespace tusk::sql::ingest {
namespace {

constexpr size_t kLongestPath = 1024;

// Takes `word` and the part behind it off the front.
std::optional<std::string_view> TakePart(std::string_view word, std::string_view* text) {
  if (!text->starts_with(word)) return std::nullopt;
  const std::string_view part = text->substr(word.size(), text->find('/', word.size()) - word.size());
  text->remove_prefix(word.size() + part.size());
  return part.empty() ? std::nullopt : std::optional(part);
}

std::optional<TablePath> TakeTable(std::string_view* text) {
  const std::string_view all = *text;
  const auto project = TakePart("projects/", text), schema = TakePart("/datasets/", text), name = TakePart("/tables/", text);
  if (!project || !schema || !name || all.size() > kLongestPath) return std::nullopt;
  return TablePath{std::string(all.substr(0, all.size() - text->size())), std::string(*schema), std::string(*name)};
}

Status NoName(std::string_view text, const std::string& what, const std::string& behind) {
  return InvalidArgument(QuoteJson(text.substr(0, 200)) + " is not the name of a " + what +
                         "; write projects/ANY/datasets/SCHEMA/tables/TABLE" + behind + ".");
}

}  // namespace

Result<TablePath> ParseTablePath(std::string_view text) {
  std::string_view rest = text;
  auto table = TakeTable(&rest);
  if (!table || !rest.empty()) return NoName(text, "table", "");
  return std::move(*table);
}

Result<StreamPath> ParseStreamPath(std::string_view text) {
  std::string_view rest = text;
  auto table = TakeTable(&rest);
  if (table && (rest == "/_default" || rest == "/streams/_default")) return StreamPath{std::move(*table), rowlog::kDefaultStream};
  const auto stream = TakePart("/streams/", &rest);
  if (!table || !stream || !rest.empty())
    return NoName(text, "stream", "/streams/_default, or what CreateWriteStream has answered");
  uint64_t number = 0;
  std::from_chars(stream->begin(), stream->end(), number, 16);
  const rowlog::StreamId id(number);
  return StreamPath{std::move(*table), rowlog::StreamName(id) == *stream ? std::optional(id) : std::nullopt};
}

std::string StreamPathOf(const TablePath& table, rowlog::StreamId id) {
  return table.whole + "/streams/" + rowlog::StreamName(id);
}

}  // namespace tusk::sql::ingest
