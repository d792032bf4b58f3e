#include "sqlgateway/views/view_status.h"

#include <boost/json.hpp>
#include <exception>

#include "common/base/try.h"
#include "sqlgateway/storage/catalog/user_objects.h"

namespace tusk::sql::views {
namespace {

constexpr const char* kViewStatusAttribute = "user.tusk.view_status";
constexpr size_t kMaxStatusErrorBytes = 1500;

std::string StatusDirectory(const std::string& folder) { return folder + "/" + std::string(catalog::kViewStateDirectory); }

std::string ShortenedError(std::string error) {
  if (error.size() <= kMaxStatusErrorBytes) return error;
  size_t size = kMaxStatusErrorBytes;
  while (size > 0 && (error[size] & 0xC0) == 0x80) --size;
  return error.substr(0, size) + "...";
}

std::optional<ViewStatus> ParseViewStatus(const std::string& text) {
  try {
    // An error may quote input that is not UTF-8.
    boost::json::parse_options options;
    options.allow_invalid_utf8 = true;
    const boost::json::value json = boost::json::parse(text, {}, options);
    ViewStatus status{.state = std::string(json.at("state").as_string()),
                      .error = std::string(json.at("error").as_string()),
                      .gateway = std::string(json.at("gateway").as_string()),
                      .batches = json.at("batches").as_int64(),
                      .recomputations = json.at("recomputations").as_int64(),
                      .late_rows = json.at("late_rows").as_int64(),
                      .renewed_ms = json.at("renewed_ms").as_int64()};
    if (const auto* time = json.as_object().if_contains("committed_ms")) status.committed_ms = time->as_int64();
    if (const auto* time = json.as_object().if_contains("watermark_us")) status.watermark_us = time->as_int64();
    if (const auto* lease = json.as_object().if_contains("lease")) status.lease = std::string(lease->as_string());
    return status;
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

}  // namespace

Result<std::optional<ViewStatus>> ReadViewStatus(dfs::FileSystem& files, const std::string& folder) {
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(StatusDirectory(folder), {}));
  for (const dfs::Xattr& attribute : attributes) {
    if (attribute.name == kViewStatusAttribute) return ParseViewStatus(attribute.value);
  }
  return std::optional<ViewStatus>();
}

Status WriteViewStatus(dfs::FileSystem& files, const std::string& folder, const ViewStatus& status) {
  boost::json::object json{
      {"state", status.state},          {"error", ShortenedError(status.error)},   {"gateway", status.gateway},
      {"batches", status.batches},      {"recomputations", status.recomputations}, {"late_rows", status.late_rows},
      {"renewed_ms", status.renewed_ms}};
  if (status.committed_ms) json["committed_ms"] = *status.committed_ms;
  if (status.watermark_us) json["watermark_us"] = *status.watermark_us;
  if (!status.lease.empty()) json["lease"] = status.lease;
  return files.SetXattr(StatusDirectory(folder), {kViewStatusAttribute, boost::json::serialize(json)}, dfs::XattrWrite::kAny);
}

}  // namespace tusk::sql::views
