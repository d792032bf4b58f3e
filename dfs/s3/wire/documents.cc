#include "dfs/s3/wire/documents.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/xml/parser.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr size_t kMaxDeletedObjects = 1000;

// `visit` gets the paths below the root, such as "Object/Key".
Status VisitDocument(std::string_view xml, std::string_view root,
                     const std::function<Status(std::string_view path, std::string_view text)>& visit) {
  const Status visited = xml::VisitElements(xml, "the request", [&](std::string_view path, std::string_view text) {
    const size_t end = std::min(path.find('/', 1), path.size());
    if (root != path.substr(1, end - 1) && root != "*") return Corruption("the request's XML is not a " + std::string(root));
    return end == path.size() ? OkStatus() : visit(path.substr(end + 1), text);
  });
  return visited.code() == Code::kCorruption ? Refuse(Error::kMalformedXml, visited.message()) : visited;
}

Status UnsupportedElement(std::string_view path) { return Unsupported("the element " + std::string(path.substr(0, 100))); }

Status AddListedPart(ListedPart part, std::vector<ListedPart>* parts) {
  if (part.number == 0 || part.etag.empty()) return Corruption("a part lacks its number or its ETag");
  if (part.number > kMaxParts) return Refuse(Error::kInvalidPart, "no part has a number above 10000");
  if (!parts->empty() && parts->back().number >= part.number)
    return Refuse(Error::kInvalidPartOrder, "the parts are not in ascending order");
  parts->push_back(std::move(part));
  return OkStatus();
}

}  // namespace

Result<DeleteList> ParseDeleteList(std::string_view xml) {
  DeleteList list;
  DeleteList::Object object;
  TUSK_TRY(VisitDocument(xml, "Delete", [&](std::string_view path, std::string_view text) {
    if (path == "Object/Key") {
      object.key = text;
    } else if (path == "Object/VersionId") {
      object.version = text;
    } else if (path == "Object/ETag") {
      object.etag = std::string(text::Trim(text));
    } else if (path == "Quiet") {
      list.is_quiet = text::EqualsIgnoreCase(text::Trim(text), "true");
    } else if (path != "Object") {
      return UnsupportedElement(path);
    } else if (object.key.empty() || list.objects.size() == kMaxDeletedObjects) {
      return Corruption("the request must name at most 1000 objects, each with its key");
    } else {
      list.objects.push_back(std::exchange(object, {}));
    }
    return OkStatus();
  }));
  if (list.objects.empty()) return Refuse(Error::kMalformedXml, "the request names no object");
  return list;
}

// Clients differ in the name of the root element, and S3 takes any.
Result<std::vector<ListedPart>> ParsePartList(std::string_view xml) {
  std::vector<ListedPart> parts;
  ListedPart part;
  TUSK_TRY(VisitDocument(xml, "*", [&](std::string_view path, std::string_view text) {
    if (path == "Part") return AddListedPart(std::exchange(part, {}), &parts);
    if (!path.starts_with("Part/")) return UnsupportedElement(path);
    const std::string_view name = path.substr(5);
    const auto checksum = std::ranges::find(Checksums(), name, &ChecksumNames::element);
    if (name == "PartNumber") {
      part.number = ParseCount(text::Trim(text)).value_or(0);
    } else if (name == "ETag") {
      part.etag = text::Trim(text, "\" \t\r\n");
    } else if (checksum == Checksums().end()) {
      return UnsupportedElement(path);
    } else if (!text.empty()) {
      part.checksums[std::string(checksum->header)] = text::Trim(text);
    }
    return OkStatus();
  }));
  if (parts.empty()) return Refuse(Error::kMalformedXml, "the request names no part");
  return parts;
}

Status CheckBucketConfiguration(std::string_view xml) {
  if (xml.empty()) return OkStatus();
  return VisitDocument(xml, "CreateBucketConfiguration", [](std::string_view path, std::string_view) {
    return path == "LocationConstraint" ? OkStatus() : UnsupportedElement(path);
  });
}

}  // namespace tusk::dfs::s3gateway
