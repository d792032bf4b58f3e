#include "ingest/databases/capture/open_source.h"

#include "common/base/try.h"
#include "ingest/databases/binlog/binlog_source.h"
#include "ingest/databases/capture/postgres/postgres_source.h"
#include "ingest/databases/debezium/debezium_source.h"
#include "ingest/databases/drivers/address.h"
#include "ingest/databases/polling/polling_source.h"

namespace tusk::databases::capture {

Result<std::unique_ptr<ChangeSource>> OpenSource(const sql::remote::Subscription& subscription,
                                                 const SubscriptionOptions& options, const std::string& allowed_hosts) {
  const SourceOptions source{.unique_name = "tusk_" + subscription.id,
                             .connection = subscription.connection,
                             .publications = subscription.publications,
                             .options = options.of_source,
                             .allowed_hosts = allowed_hosts,
                             .text_columns = [options](const TableName& table) { return options.TextColumnsOf(table); }};
  if (options.source == "polling") return polling::OpenPollingSource(source);
  if (options.source == "debezium") return debezium::OpenDebeziumSource(source);
  if (!options.source.empty() && options.source != "log")
    return InvalidArgument("invalid value for source: " + options.source + "; write 'log', 'polling' or 'debezium'");
  TUSK_ASSIGN(const Address address, ParseAddress(subscription.connection));
  if (address.driver == Driver::kPostgres) return OpenPostgresSource(source);
  if (address.driver == Driver::kMysql) return binlog::OpenBinlogSource(source);
  return InvalidArgument("cannot read the log of " + DisplayName(address));
}

}  // namespace tusk::databases::capture
