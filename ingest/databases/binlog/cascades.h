// Repeats in the copies the cascades of foreign keys that the server does not log.
//
// This needs a child with a primary key, and a foreign key whose values are equal only if they are identical. A collation makes
// other texts equal too, so a child with such a key is copied again.
// Errors: those of the sink. Thread: one.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "ingest/databases/binlog/catalog.h"

namespace tusk::databases::binlog {

using TextByTable = std::map<capture::TableName, std::string>;

// Describes the unlogged cascades that can reach each table.
TextByTable DescribeCascades(const Schema& schema);
// Adds the table's own keys. A copy that was followed under another revision may have missed a cascade.
TextByTable CascadeRevisions(const Schema& schema);

class Cascades {
 public:
  using Cells = std::vector<std::optional<std::string>>;
  // Some columns of the parent, and their values before the change.
  struct ParentRows {
    std::vector<capture::SourceColumn> columns{};
    std::vector<Cells> rows{};
  };

  // `copy` is called for a child that has to be copied again, with its descendants.
  Cascades(const Schema& schema, const TextByTable& revisions, capture::ChangeSink& sink,
           std::function<void(const capture::TableName&)> copy)
      : schema_(schema), revisions_(revisions), sink_(sink), copy_(std::move(copy)) {}

  // The sink has got the changes of the parent already. An update has one row.
  Status FollowDeletions(const capture::TableName& parent, const ParentRows& deleted);
  Status FollowUpdate(const Schema::Cascade& cascade, const ParentRows& before, const Cells& after);

 private:
  struct Children {
    capture::SourceTable table{};
    // The columns of the foreign key on both sides.
    std::vector<size_t> columns{}, parent_columns{};
    capture::Tuples keys{};
  };

  // Returns no keys if the child is to be copied.
  Result<Children> FindChildren(const Schema::Cascade& cascade, const ParentRows& parents, bool updates);
  std::optional<Children> PlanSearch(const Schema::Cascade& cascade, const ParentRows& parents) const;
  Status DeleteChildren(const Children& children);
  Status UpdateChildren(const Children& children, const Cells& values);

  const Schema& schema_;
  const TextByTable& revisions_;
  capture::ChangeSink& sink_;
  const std::function<void(const capture::TableName&)> copy_;
};

Cascades::Cells CellsOf(capture::Row row);

}  // namespace tusk::databases::binlog
