// The calls that read the namespace: status, listings, block locations and sums.
#include <algorithm>
#include <charconv>

#include "dfs/hadoop_rpc/namenode/file_status.h"
#include "dfs/hadoop_rpc/namenode/handlers.h"
#include "dfs/protocol/storage_policy.h"

namespace tusk::dfs::hadoop {
namespace {

using FileKind = wire::FileStatus::Kind;

constexpr int kBatchedEntries = 1000;
constexpr int kMaxBatchedPaths = 100;  // HDFS's dfs.batched.ls.limit.

// HDFS answers these cases with an empty response.
bool IsAbsent(const Status& status) { return status.code() == Code::kNotFound || status.code() == Code::kNotADirectory; }

Task<Status> RunStat(Call& call, const std::string& path, bool of_link = false) {
  auto stat = call.Begin(kStat);
  stat.setPath(call.Path(path));
  stat.setLink(of_link);
  return call.Run();
}

template <bool of_link>
Task<Status> GetFileInfo(Call& call, const proto::TextMessage& request, proto::FileStatusResponse& response) {
  const Status found = co_await RunStat(call, request.text(), of_link);
  if (!found.ok()) co_return IsAbsent(found) ? OkStatus() : found;
  FillStatus(call, call.Reply(kStat).getStatus(), "", *response.mutable_fs());
  co_return OkStatus();
}

Task<Status> GetLinkTarget(Call& call, const proto::TextMessage& request, proto::TextMessage& response) {
  TUSK_CO_TRY(co_await RunStat(call, request.text(), true));
  const auto status = call.Reply(kStat).getStatus();
  if (status.getKind() != FileKind::SYMLINK) co_return FailedPrecondition("Path " + request.text() + " is not a symbolic link");
  response.set_text(StringOf(status.getSymlink()));
  co_return OkStatus();
}

Task<Status> StatFile(Call& call, const std::string& path) {
  const Status found = co_await RunStat(call, path);
  TUSK_CO_TRY(WithHdfsWording(found, path));
  co_return call.Reply(kStat).getStatus().getKind() == FileKind::FILE ? OkStatus() : NotFound("Path is not a file: " + path);
}

Task<Status> IsFileClosed(Call& call, const proto::TextMessage& request, proto::BoolResponse& response) {
  TUSK_CO_TRY(co_await StatFile(call, request.text()));
  response.set_result(!call.Reply(kStat).getStatus().getUnderConstruction());
  co_return OkStatus();
}

Task<Status> GetPreferredBlockSize(Call& call, const proto::TextMessage& request, proto::NumberMessage& response) {
  TUSK_CO_TRY(co_await StatFile(call, request.text()));
  response.set_number(static_cast<int64_t>(call.Reply(kStat).getStatus().getBlockSize()));
  co_return OkStatus();
}

Task<Status> RunLocations(Call& call, std::string path, uint64_t offset, uint64_t length, Backend::Audit audit) {
  auto locations = call.Begin(kLocations);
  locations.setPath(call.Path(path));
  locations.setOffset(offset);
  locations.setLength(length);
  const Status located = co_await call.Run(audit);
  TUSK_CO_TRY(WithHdfsWording(located, path));
  // Java's reader takes an open block without locations for empty, and would silently miss bytes that were flushed.
  const auto blocks = call.Reply(kLocations).getBlocks();
  if (blocks.size() == 0) co_return OkStatus();
  const auto last = blocks[blocks.size() - 1];
  if (!last.getUnderConstruction() || last.getLocations().size() > 0) co_return OkStatus();
  co_return Unavailable("cannot tell the length of " + path +
                        ": it is being written, and no DataNode of its last block is in contact with the NameNode; try again");
}

// Whether the blocks of a reply include the last one of the file.
bool ReachesEnd(wire::LocationsReply::Reader reply) {
  const auto status = reply.getStatus();
  const auto blocks = reply.getBlocks();
  if (blocks.size() == 0) return status.getLength() == 0 && !status.getUnderConstruction();
  const auto last = blocks[blocks.size() - 1];
  if (status.getUnderConstruction()) return last.getUnderConstruction();
  return last.getOffset() + last.getBlock().getLength() >= status.getLength();
}

// The response always names the file's last block, which takes a second operation if it is outside the range.
Task<Status> GetBlockLocations(Call& call, const proto::GetBlockLocationsRequest& request,
                               proto::GetBlockLocationsResponse& response) {
  proto::LocatedBlocks& out = *response.mutable_locations();
  TUSK_CO_TRY(co_await RunLocations(call, request.src(), request.offset(), request.length(), Backend::Audit::kYes));
  const auto range = call.Reply(kLocations);
  FillBlocks(call, range.getStatus(), range.getBlocks(), out);
  if (ReachesEnd(range)) co_return OkStatus();

  const uint64_t inode = range.getStatus().getInode(), length = range.getStatus().getLength();
  const int64_t modified_ms = range.getStatus().getModifiedMs();
  TUSK_CO_TRY(co_await RunLocations(call, request.src(), length > 0 ? length - 1 : 0, UINT64_MAX, Backend::Audit::kNo));
  const auto end = call.Reply(kLocations);
  const auto status = end.getStatus();
  if (status.getInode() == inode && status.getLength() == length && status.getModifiedMs() == modified_ms) {
    proto::LocatedBlocks tail;
    FillBlocks(call, status, end.getBlocks(), tail);
    tail.mutable_blocks()->Swap(out.mutable_blocks());
    out.Swap(&tail);
    co_return OkStatus();
  }
  // The file changed in between. One operation for all of its blocks sees one state.
  TUSK_CO_TRY(co_await RunLocations(call, request.src(), 0, UINT64_MAX, Backend::Audit::kNo));
  out.Clear();
  FillBlocks(call, call.Reply(kLocations).getStatus(), call.Reply(kLocations).getBlocks(), out);
  const auto is_outside = [&request](const proto::LocatedBlock& block) {
    return block.offset() > request.offset() ? block.offset() - request.offset() >= request.length()
                                             : block.offset() + block.b().num_bytes() <= request.offset();
  };
  auto& blocks = *out.mutable_blocks();
  blocks.erase(std::remove_if(blocks.begin(), blocks.end(), is_outside), blocks.end());
  co_return OkStatus();
}

Task<Status> GetLocatedFileInfo(Call& call, const proto::TextMessage& request, proto::FileStatusResponse& response) {
  const Status found = co_await RunLocations(call, request.text(), 0, UINT64_MAX, Backend::Audit::kYes);
  // A directory counts as absent too. If a file has appeared since, the answer stays that of the first look.
  if (IsAbsent(found)) {
    TUSK_CO_TRY(co_await GetFileInfo<false>(call, request, response));
    if (response.has_fs() && call.Reply(kStat).getStatus().getKind() == FileKind::FILE) response.clear_fs();
    co_return OkStatus();
  }
  TUSK_CO_TRY(found);
  const auto reply = call.Reply(kLocations);
  FillStatus(call, reply.getStatus(), "", *response.mutable_fs());
  FillBlocks(call, reply.getStatus(), reply.getBlocks(), *response.mutable_fs()->mutable_locations());
  co_return OkStatus();
}

Task<Status> RunList(Call& call, const std::string& path, const std::string& after, bool with_locations) {
  auto list = call.Begin(kList);
  list.setPath(call.Path(path));
  list.setStartAfter(TextOf(after));
  list.setWithLocations(with_locations);
  return call.Run();
}

void FillListing(Call& call, bool with_locations, google::protobuf::RepeatedPtrField<proto::HdfsFileStatus>& out) {
  for (const auto entry : call.Reply(kList).getEntries()) {
    const auto status = entry.getStatus();
    const std::string_view name(status.getName().begin(), status.getName().size());
    proto::HdfsFileStatus& listed = *out.Add();
    FillStatus(call, status, name.starts_with('/') ? std::string_view() : name, listed);  // A file lists itself by its path.
    if (with_locations && status.getKind() == FileKind::FILE) {
      FillBlocks(call, status, entry.getBlocks(), *listed.mutable_locations());
    }
  }
}

Task<Status> GetListing(Call& call, const proto::GetListingRequest& request, proto::GetListingResponse& response) {
  const Status found = co_await RunList(call, request.src(), request.start_after(), request.need_location());
  if (!found.ok()) co_return found.code() == Code::kNotFound ? OkStatus() : found;
  FillListing(call, request.need_location(), *response.mutable_dir_list()->mutable_partial_listing());
  // Clients only compare this number with 0.
  response.mutable_dir_list()->set_remaining_entries(call.Reply(kList).getMore() ? 1 : 0);
  co_return OkStatus();
}

// The cursor, which is opaque to clients, is the index of a path, a slash, and the last name that was listed in that path.
Task<Status> GetBatchedListing(Call& call, const proto::GetBatchedListingRequest& request,
                               proto::GetBatchedListingResponse& response) {
  if (request.paths_size() > kMaxBatchedPaths) {
    co_return InvalidArgument("Too many source paths (" + std::to_string(request.paths_size()) + " > " +
                              std::to_string(kMaxBatchedPaths) + ")");
  }
  int index = 0;
  std::string after;
  if (const std::string& cursor = request.start_after(); !cursor.empty()) {
    const auto [rest, error] = std::from_chars(cursor.data(), cursor.data() + cursor.size(), index);
    if (error != std::errc() || index < 0 || *rest != '/')
      co_return InvalidArgument("the listing's cursor is not this NameNode's");
    after.assign(rest + 1, cursor.data() + cursor.size());
  }
  for (int entries = 0; index < request.paths_size() && entries < kBatchedEntries; ++index, after.clear()) {
    const Status found = co_await RunList(call, request.paths(index), after, request.need_location());
    if (IsRetryable(found.code())) co_return found;
    proto::BatchedDirectoryListing& listing = *response.add_listings();
    listing.set_parent_idx(static_cast<uint32_t>(index));
    if (!found.ok()) {
      listing.mutable_exception()->set_first(std::string(ExceptionOf(found, CallKind::kPlain)));
      listing.mutable_exception()->set_second(found.message());
      continue;
    }
    FillListing(call, request.need_location(), *listing.mutable_partial_listing());
    entries += listing.partial_listing_size();
    if (!call.Reply(kList).getMore()) continue;
    after = listing.partial_listing().rbegin()->path();
    break;
  }
  response.set_has_more(index < request.paths_size());
  response.set_start_after(std::to_string(index) + "/" + after);
  co_return OkStatus();
}

Task<Status> RunContentSummary(Call& call, const std::string& path) {
  auto summary = call.Begin(kContentSummary);
  summary.setPath(call.Path(path));
  return call.Run();
}

SyncedLengths::Growth GrowthBelow(Call& call, const std::string& path) {
  return call.synced_lengths.GrowthOf(call.backend.InodeAt(StringOf(call.Path(path))));
}

Task<Status> GetContentSummary(Call& call, const proto::TextMessage& request, proto::GetContentSummaryResponse& response) {
  TUSK_CO_TRY(co_await RunContentSummary(call, request.text()));
  const auto reply = call.Reply(kContentSummary);
  proto::ContentSummary& out = *response.mutable_summary();
  const auto growth = GrowthBelow(call, request.text());
  out.set_length(reply.getLength() + growth.length);
  out.set_file_count(reply.getFiles());
  out.set_directory_count(reply.getDirectories());
  out.set_quota(reply.getQuota());
  out.set_space_consumed(reply.getSpaceConsumed() + growth.space);
  out.set_space_quota(reply.getSpaceQuota());
  // HDFS names a policy for a file, and none for a directory.
  if (reply.getDirectories() == 0) out.set_erasure_coding_policy("Replicated");
  co_return OkStatus();
}

Task<Status> GetQuotaUsage(Call& call, const proto::TextMessage& request, proto::GetQuotaUsageResponse& response) {
  TUSK_CO_TRY(co_await RunContentSummary(call, request.text()));
  const auto reply = call.Reply(kContentSummary);
  const bool limited = reply.getQuota() != kNoQuota || reply.getSpaceQuota() != kNoQuota;
  proto::QuotaUsage& out = *response.mutable_usage();
  out.set_file_and_directory_count(limited ? static_cast<uint64_t>(reply.getQuotaUsed())
                                           : reply.getFiles() + reply.getDirectories());
  out.set_quota(reply.getQuota());
  out.set_space_consumed(limited ? static_cast<uint64_t>(reply.getSpaceQuotaUsed())
                                 : reply.getSpaceConsumed() + GrowthBelow(call, request.text()).space);
  out.set_space_quota(reply.getSpaceQuota());
  co_return OkStatus();
}

Task<Status> CheckAccess(Call& call, const proto::PathAndNumber& request, proto::Empty&) {
  if (request.number() > 7)
    return Finished(InvalidArgument("the access mode " + std::to_string(request.number()) + " is unknown"));
  auto check = call.Begin(kCheckAccess);
  check.setPath(call.Path(request.src()));
  check.setAccess(static_cast<uint8_t>(request.number()));
  return call.Run();
}

Task<Status> GetServerDefaults(Call& call, const proto::Empty&, proto::GetServerDefaultsResponse& response) {
  call.Begin(kServerDefaults);
  TUSK_CO_TRY(co_await call.Run());
  proto::FsServerDefaults& out = *response.mutable_server_defaults();
  out.set_block_size(call.Reply(kServerDefaults).getBlockSize());
  out.set_replication(call.Reply(kServerDefaults).getReplication());
  // These three are HDFS's defaults, so that files have the checksums that they would have there.
  out.set_checksum_type(proto::CHECKSUM_CRC32C);
  out.set_bytes_per_checksum(512);
  out.set_write_packet_size(64 << 10);
  out.set_file_buffer_size(4096);
  out.set_encrypt_data_transfer(call.logged_in != nullptr);
  out.set_trash_interval(static_cast<uint64_t>(std::chrono::ceil<std::chrono::minutes>(call.backend.trash_interval()).count()));
  out.set_key_provider_uri("");
  out.set_policy_id(kHotPolicy);
  co_return OkStatus();
}

// Returns when this NameNode has applied every change that was acknowledged before.
Task<Status> Msync(Call& call, const proto::Empty&, proto::Empty&) {
  call.Begin(kServerDefaults);
  return call.Run(Backend::Audit::kNo);
}

// Every existing path is replicated, and has no erasure coding policy.
Task<Status> GetErasureCodingPolicy(Call& call, const proto::TextMessage& request, proto::Empty&) {
  return call.LookUp(request.text());
}

// Without encryption zones and mount tables, the root encloses everything.
Task<Status> GetEnclosingRoot(Call&, const proto::Empty&, proto::TextMessage& response) {
  response.set_text("/");
  return Finished(OkStatus());
}

}  // namespace

Handlers ReadHandlers() {
  return {{"getFileInfo", Handle<GetFileInfo<false>>()},
          {"getFileLinkInfo", Handle<GetFileInfo<true>>()},
          {"getLinkTarget", Handle<GetLinkTarget>()},
          {"isFileClosed", Handle<IsFileClosed>()},
          {"getPreferredBlockSize", Handle<GetPreferredBlockSize>()},
          {"getBlockLocations", Handle<GetBlockLocations>()},
          {"getLocatedFileInfo", Handle<GetLocatedFileInfo>()},
          {"getListing", Handle<GetListing>()},
          {"getBatchedListing", Handle<GetBatchedListing>()},
          {"getContentSummary", Handle<GetContentSummary>()},
          {"getQuotaUsage", Handle<GetQuotaUsage>()},
          {"checkAccess", Handle<CheckAccess>()},
          {"getServerDefaults", Handle<GetServerDefaults>()},
          {"msync", Handle<Msync>()},
          {"getErasureCodingPolicy", Handle<GetErasureCodingPolicy>()},
          {"getEnclosingRoot", Handle<GetEnclosingRoot>()}};
}

}  // namespace tusk::dfs::hadoop
