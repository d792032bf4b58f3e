#include "common/xlsx/workbook.h"

#include <filesystem>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/xml/parser.h"

namespace tusk::xlsx {
namespace {

constexpr uint64_t kMaxListBytes = 32 << 20, kMaxStringsBytes = 256 << 20;

struct Relationship {
  // The last word of the type's URI, and the target's name in the archive.
  std::string type, part;
};
using Relationships = std::map<std::string, Relationship, std::less<>>;

Status ParsePart(const ZipArchive& archive, const std::string& name, xml::Handlers handlers, uint64_t max_bytes = kMaxListBytes) {
  TUSK_ASSIGN(MemberReader read, archive.Read(name, max_bytes));
  xml::Parser part(std::move(read), std::move(handlers), "the workbook");
  for (bool has_more = true; has_more;) {
    TUSK_ASSIGN(has_more, part.ParseMore());
  }
  return OkStatus();
}

// With an empty name, these are those of the whole package.
Result<Relationships> RelationshipsOf(const ZipArchive& archive, const std::string& part) {
  const std::string folder = part.substr(0, part.rfind('/') + 1), list = folder + "_rels/" + part.substr(folder.size()) + ".rels";
  Relationships by_id;
  const auto begin = [&](std::string_view name, xml::Attributes attributes) {
    const std::string_view type = attributes["Type"];
    const std::string target = (std::filesystem::path("/" + folder) / attributes["Target"]).lexically_normal().string().substr(1);
    if (name == "Relationship") by_id[std::string(attributes["Id"])] = {std::string(type.substr(type.rfind('/') + 1)), target};
    return OkStatus();
  };
  if (archive.Has(list)) TUSK_TRY(ParsePart(archive, list, {begin}));
  return by_id;
}

std::string PartOfType(const Relationships& relationships, std::string_view type) {
  for (const auto& [id, relationship] : relationships) {
    if (relationship.type == type) return relationship.part;
  }
  return {};
}

Status ReadStyles(const ZipArchive& archive, const std::string& part, Workbook* book) {
  std::map<uint32_t, NumberKind> custom;
  std::vector<uint32_t> formats;
  // Named and conditional styles have the same elements.
  std::string list;
  const auto begin = [&](std::string_view name, xml::Attributes attributes) {
    const uint32_t id = xml::ParseIndex(attributes["numFmtId"]).value_or(0);
    if (name == "numFmts" || name == "cellXfs") list = name;
    if (name == "numFmt" && list == "numFmts") custom[id] = KindOfFormat(attributes["formatCode"]);
    if (name == "xf" && list == "cellXfs") formats.push_back(id);
    return OkStatus();
  };
  const auto end = [&](std::string_view name, std::string_view) {
    if (name == list) list.clear();
    return OkStatus();
  };
  TUSK_TRY(ParsePart(archive, part, {begin, end}));
  for (const uint32_t id : formats) book->kinds.push_back(custom.contains(id) ? custom[id] : KindOfBuiltInFormat(id));
  return OkStatus();
}

Status ReadStrings(const ZipArchive& archive, const std::string& part, Workbook* book) {
  bool is_phonetic = false;
  const auto begin = [&](std::string_view name, xml::Attributes) {
    is_phonetic |= name == "rPh";
    return OkStatus();
  };
  const auto end = [&](std::string_view name, std::string_view text) {
    is_phonetic &= name != "rPh";
    if (name == "t" && !is_phonetic) AppendUnescaped(text, &book->strings);
    if (name == "si") book->string_bounds.push_back(static_cast<uint32_t>(book->strings.size()));
    return OkStatus();
  };
  return ParsePart(archive, part, {begin, end}, kMaxStringsBytes);
}

}  // namespace

Result<Workbook> ReadWorkbook(const ZipArchive& archive) {
  constexpr size_t kMaxSheets = 10'000, kMaxPartNameBytes = 255;
  const Status no_workbook =
      InvalidArgument("the file is a ZIP archive, but no .xlsx workbook; unpack it, or save it as .xlsx or CSV");
  TUSK_ASSIGN(const Relationships of_package, RelationshipsOf(archive, ""));
  const std::string part = PartOfType(of_package, "officeDocument");
  if (!part.ends_with(".xml") || part.size() > kMaxPartNameBytes) return no_workbook;
  TUSK_ASSIGN(const Relationships related, RelationshipsOf(archive, part));
  Workbook book;
  const auto begin = [&](std::string_view name, xml::Attributes attributes) {
    if (name == "workbookPr") book.counts_from_1904 |= attributes["date1904"] == "1" || attributes["date1904"] == "true";
    const auto sheet = name == "sheet" ? related.find(attributes["id"]) : related.end();
    if (sheet == related.end() || sheet->second.type != "worksheet") return OkStatus();
    if (book.sheets.size() == kMaxSheets || sheet->second.part.size() > kMaxPartNameBytes) return no_workbook;
    book.sheets.push_back({std::string(attributes["name"]), sheet->second.part,
                           attributes["state"] == "hidden" || attributes["state"] == "veryHidden"});
    return OkStatus();
  };
  TUSK_TRY(ParsePart(archive, part, {begin}));
  if (book.sheets.empty()) return no_workbook;
  if (const std::string styles = PartOfType(related, "styles"); !styles.empty()) TUSK_TRY(ReadStyles(archive, styles, &book));
  // Some writers name this part without having it. A cell that needs it then fails.
  if (const std::string strings = PartOfType(related, "sharedStrings"); archive.Has(strings))
    TUSK_TRY(ReadStrings(archive, strings, &book));
  return book;
}

}  // namespace tusk::xlsx
