#include "cluster/backup/full/origin.h"

#include <sstream>

#include "common/storage/crc32c.h"

namespace tusk::cluster::backup {
namespace {

constexpr char kWithoutKey[] = "none";

}  // namespace

std::string OriginText(const Origin& origin) {
  const std::string text = origin.uri + "\ncluster " + std::to_string(origin.cluster_id) + "\nline " +
                           std::to_string(origin.line) + "\nkey " + (origin.key.empty() ? kWithoutKey : origin.key) + "\n";
  return text + "crc " + std::to_string(storage::Crc32c(text.data(), text.size())) + "\n";
}

std::optional<Origin> ParseOrigin(std::string_view text) {
  std::istringstream in{std::string(text)};
  Origin origin;
  std::string word;
  std::getline(in, origin.uri);
  in >> word >> origin.cluster_id >> word >> origin.line >> word >> origin.key;
  if (origin.key == kWithoutKey) origin.key.clear();
  // Writing it again checks the keywords, the end of the text and its checksum at once.
  return OriginText(origin) == text ? std::optional(origin) : std::nullopt;
}

}  // namespace tusk::cluster::backup
