// The client of sorted tables (docs/tablets/clients.md). It calls one tablet server, and the next if that one fails.
//
// Errors: kNotFound: no such table or family. kUnavailable: no server has answered for ClientOptions::timeout, or the answer to
//         a write that cannot be repeated was lost. A write may then have taken effect, unless the message says otherwise.
// Durability: a write that has succeeded is on disk.
// Thread: any. Copies share the connections, which are made when they are first needed.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tablets/client/client_options.h"
#include "tablets/client/rows.h"

namespace grpc {
class Channel;
class ClientContext;
class Status;
}  // namespace grpc

namespace tusk::tablets {

class ServerPool;

// Returns the rows of a scan one by one. After a server's failure it goes on at the next row. Destroying it ends the scan.
// Thread: one at a time.
class Scanner {
 public:
  virtual ~Scanner() = default;
  // Returns false after the last row. Passing the same row again reuses its memory.
  virtual Result<bool> Next(Row* row) = 0;
};

enum class Retry {
  // The call is sent once, to a server that is connected.
  kNever,
  kIdempotent,
};

class Client {
 public:
  static Result<Client> Connect(const ClientOptions& options);

  // Returns nothing if the row does not exist, or the filter passes none of its cells.
  Result<std::optional<Row>> Get(const std::string& table, const std::string& key, const bt::RowFilter& filter = {}) const;
  std::unique_ptr<Scanner> Scan(const std::string& table, ScanOptions options = {}) const;

  Status Mutate(const std::string& table, const std::string& key, const Mutations& mutations) const;
  // Returns a status for each entry. Entries are atomic singly, and those of one row are applied in their order. A batch of
  // any size is divided into requests.
  std::vector<Status> MutateRows(const std::string& table, const std::vector<RowMutation>& rows) const;
  // Returns whether the predicate has passed any cell of the row.
  Result<bool> CheckAndMutate(const std::string& table, const std::string& key, const bt::RowFilter& predicate,
                              const Mutations& if_true, const Mutations& if_false = {}) const;
  // Returns the sum. A counter has 8 bytes, big endian, and a missing one is 0.
  Result<int64_t> Increment(const std::string& table, const std::string& key, const std::string& family,
                            const std::string& qualifier, int64_t amount = 1) const;

  // The families keep all versions.
  Status CreateTable(const std::string& table, const std::vector<std::string>& families,
                     const std::vector<std::string>& splits = {}) const;
  Status CreateTable(const std::string& table, const admin::Table& schema, const std::vector<std::string>& splits = {}) const;
  Result<admin::Table> GetTable(const std::string& table) const;
  Result<std::vector<std::string>> ListTables() const;
  Status ModifyFamilies(const std::string& table,
                        const std::vector<admin::ModifyColumnFamiliesRequest::Modification>& modifications) const;
  // Deletes the rows whose keys begin with the prefix, which must not be empty.
  Status DropPrefix(const std::string& table, const std::string& prefix) const;
  Status Truncate(const std::string& table) const;
  // Merges the files of these rows' tablets. A major compaction also rewrites those that need no merging.
  Status Compact(const std::string& table, const KeyRange& rows, bool is_major) const;
  Status DeleteTable(const std::string& table) const;
  // These bring back the last deleted table of that name, or delete it for good.
  Status UndeleteTable(const std::string& table) const;
  Status PurgeTable(const std::string& table) const;

  // A table's owner and permissions (docs/tablets/clients.md). kAborted: the policy has changed since its etag was read.
  Result<google::iam::v1::Policy> GetIamPolicy(const std::string& table) const;
  Status SetIamPolicy(const std::string& table, const google::iam::v1::Policy& policy) const;

  struct TabletRange {
    KeyRange range;
    uint64_t bytes = 0;
  };
  // Returns the tablets in their order, with estimates of their sizes.
  Result<std::vector<TabletRange>> ListTablets(const std::string& table) const;

  // Makes any other call of a tablet server, with the same failover. `attempt` makes a stub on the channel, and calls it with
  // the context, which has a deadline. UNAVAILABLE is retried.
  using Attempt = std::function<grpc::Status(const std::shared_ptr<grpc::Channel>&, grpc::ClientContext*)>;
  Status Call(Retry retry, const Attempt& attempt) const;

 private:
  explicit Client(std::shared_ptr<ServerPool> servers) : servers_(std::move(servers)) {}

  std::shared_ptr<ServerPool> servers_;
};

// Returns the name that Bigtable's requests have for a table.
std::string FullTableName(std::string_view table);

}  // namespace tusk::tablets
