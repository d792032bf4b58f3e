// What a SQL worker asks of tusk_sqlforeign, the connector (connector_link.h) for foreign tables. One process serves one login.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/remote/remote_catalog.h"
#include "sqlgateway/values/protocol/column_condition.h"

namespace tusk::sql::remote {

inline constexpr std::string_view kForeignProgram = "tusk_sqlforeign";
inline constexpr std::string_view kPostgresWrapper = "postgres_fdw", kMysqlWrapper = "mysql_fdw", kOdbcWrapper = "odbc_fdw";
// This one has a connector of its own (sorted_table.h).
inline constexpr std::string_view kTabletsWrapper = "tablets_fdw";
inline constexpr std::string_view kWrappers[] = {kPostgresWrapper, kMysqlWrapper, kOdbcWrapper, kTabletsWrapper};
// Both sides send rows in messages of about this size.
inline constexpr size_t kForeignMessageBytes = 128 << 10;

struct ForeignLogin {
  std::string wrapper{};
  OptionList server_options{}, mapping_options{};
  // The SQL user, whose name is the default of the option `user`.
  std::string user{};
  bool is_superuser = false;
};

struct ForeignTableName {
  std::string schema{}, name{};
  bool operator==(const ForeignTableName&) const = default;
};

struct ForeignRequest {
  enum class Action : uint8_t {
    // These two check the options without connecting. The answer has notices.
    kCheckServer,
    kCheckMapping,
    // Describes all tables of table.schema, or only those in `tables`, or all but those. Each text of the answer is a list (see
    // EncodeTexts) of the table's name, and of each column's name and type.
    kDescribeOnly,
    kDescribeExcept,
    // Reads the columns of `table`. The first request takes the snapshot, and locks all `tables`. The answer is "text" or
    // "binary". Data of COPY in that format follows, and then a second answer with notices.
    kRead,
    // Begins to write the columns of `table`. After the answer, the worker sends data: whole rows of text values, framed as in
    // protocol/value_bytes.h. Then come these two requests, of which the second commits.
    kWrite,
    kFinish,
    kCommit,
  };
  Action action = Action::kCheckServer;
  ForeignLogin login{};
  ForeignTableName table{};
  std::vector<ForeignTableName> tables{};
  // The names at the source, and the declared types as format_type writes them.
  OptionList columns{};
  std::vector<ColumnCondition> conditions{};
};

std::string EncodeForeignRequest(const ForeignRequest& request);
Result<ForeignRequest> DecodeForeignRequest(std::string_view bytes);

// Whether this option of postgres_fdw only tunes its planner or its protocol.
bool IsTuningOption(std::string_view name);
std::string NoEffectNotice(const std::string& option);
Status UnknownCommitOutcome(const Status& cause);

}  // namespace tusk::sql::remote
