// Matches the rows of PostgreSQL's log with the published tables. The catalog describes the present, and the log may be older.
//
// Errors: those of the session and of the sink. Thread: that of the session.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ingest/databases/capture/postgres/dropped_columns.h"
#include "ingest/databases/capture/postgres/publication.h"

namespace tusk::databases::capture {

class LoggedTables {
 public:
  LoggedTables(PostgresSession& session, std::vector<std::string> publications)
      : session_(session), publications_(std::move(publications)) {}

  Result<std::vector<ListedTable>> List();
  void TakeRelation(const pgoutput::Message& message);
  // Takes any message from within a transaction.
  Status Deliver(const pgoutput::Message& message, ChangeSink& sink);

 private:
  struct Relation {
    std::vector<pgoutput::RelationColumn> columns{};
    // Whether the columns have been found to fit those in `tables_`, and whether a newer catalog has not helped.
    bool is_checked = false, is_unfit = false;
    // Whether the columns have been compared with those of the copy, and their places if that has dropped columns.
    bool is_placed = false;
    std::optional<LoggedPlaces> places{};
  };

  Status ReadCatalog();
  // `partition` is that of the row, or the table itself if the log does not tell.
  Result<bool> Fits(const pgoutput::Message& message, uint32_t partition, ChangeSink& sink);

  PostgresSession& session_;
  const std::vector<std::string> publications_;
  // The newest reading of the catalog, and the transactions that had ended before it.
  PublishedTables newest_;
  std::string transactions_;
  // The tables as the sink knows them.
  PublishedTables tables_;
  std::map<uint32_t, Relation> relations_;
  // The last two relations that were described. The first row of a partition follows the descriptions of its root and of itself.
  std::pair<uint32_t, uint32_t> described_;
};

}  // namespace tusk::databases::capture
