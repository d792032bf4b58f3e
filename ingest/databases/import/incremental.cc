#include "ingest/databases/import/incremental.h"

#include <iostream>
#include <thread>

#include "common/base/try.h"
#include "common/text/calendar.h"
#include "common/text/sql_template.h"
#include "ingest/databases/import/open_writers.h"
#include "ingest/databases/import/splits.h"

namespace tusk::databases {
namespace {

constexpr std::chrono::seconds kWriterPatience(60), kMergePatience(2);
// Applications stamp rows with their own clocks, and before their transactions begin.
constexpr std::chrono::seconds kOverlap(300);
// No time zone is further ahead of UTC.
constexpr std::chrono::hours kEasternmostZone(14);

Result<Column> CheckColumn(const ImportOptions& options, const Source& source) {
  TUSK_ASSIGN(Column check, source.Find("--check-column", options.check_column));
  const bool is_scalar = !check.type.ends_with("[]"), is_timestamp = check.type.starts_with("timestamp");
  const bool is_number = IsIntegerType(check.type) || check.type.starts_with("numeric");
  if (options.increment == Increment::kAppend) {
    if (is_scalar && (is_number || is_timestamp || check.type == "date")) return check;
    return FailedPrecondition("--check-column wants a number, a date or a timestamp, but " + check.name + " is " + check.type);
  }
  if (is_scalar && (is_timestamp || (check.type == "date" && !options.merge_key.empty()))) return check;
  return FailedPrecondition("--incremental lastmodified wants a timestamp, or a date with --merge-key, but " + check.name +
                            " is " + check.type);
}

bool IsTimeColumn(const Column& check) { return check.type == "date" || check.type.starts_with("timestamp"); }

// A stamp in the future must not become the position, or all changes until then would be missed.
std::string NotInFuture(const Connection& connection, const Column& check) {
  const Sql name = connection.NameArgument(check.name);
  if (check.type.ends_with("with time zone")) return FormatSql("{} <= CURRENT_TIMESTAMP(6)", name);
  const auto latest = std::chrono::system_clock::now().time_since_epoch() + kEasternmostZone;
  const int64_t micros = std::chrono::duration_cast<std::chrono::microseconds>(latest).count();
  return FormatSql("{} <= {}", name,
                   RawSql(connection.Literal(
                       check, check.type == "date" ? text::FormatDate(text::DayOf(micros)) : text::FormatDatetime(micros, ' '))));
}

// MySQL's dates with a zero month or day are read as NULL. A merge looks only for 0000-00-00, which an index can find; the others
// are ordered among the real stamps.
std::string IsReadAsNull(const Connection& connection, const Column& check, bool merges) {
  const std::string name = connection.Name(check.name), is_null = name + " IS NULL";
  if (connection.driver() != Driver::kMysql || !IsTimeColumn(check)) return is_null;
  if (!merges) return is_null + " OR month(" + name + ") = 0 OR dayofmonth(" + name + ") = 0";
  // MySQL's index of a TIMESTAMP finds no row for a limit before that type's range.
  return is_null + " OR " + name + (check.type.ends_with("with time zone") ? " < '1970-01-03'" : " < '0001-01-01'");
}

// Compares the check column with values. An empty value gives no condition.
struct Comparison {
  std::string operator()(const std::string& sign, const std::string& value) const {
    return value.empty() ? ""
                         : FormatSql("{} {} {}", connection.NameArgument(check.name), RawSql(sign),
                                     RawSql(connection.Literal(check, value)));
  }

  const Connection& connection;
  const Column& check;
};

Status CheckLastValue(const Column& check, const std::string& value) {
  // MySQL would read any other text as zero or NULL.
  const bool is_time = IsTimeColumn(check);
  const bool is_valid = is_time ? !EarlierTime(value.substr(0, 10), 0).empty()
                                : value.find_first_not_of(".0123456789", value.starts_with('-') ? 1 : 0) == value.npos;
  if (value.empty() || is_valid) return OkStatus();
  return FailedPrecondition("--last-value must be " + std::string(is_time ? "written as 2026-01-02 03:04:05" : "a number") +
                            ", because " + check.name + " is " + check.type);
}

// Returns the position to continue at. Its value is empty if all rows above --last-value are new.
Result<Position> StartingPosition(const ImportOptions& options, const TargetProgress& progress, uint64_t source) {
  if (!progress.has_rows) return Position{};
  const bool is_unclaimed = progress.is_from_rows && progress.position->source == 0;
  if (is_unclaimed || (progress.position && progress.position->source == source)) return *progress.position;
  if (!options.merge_key.empty()) return Position{};
  if (!progress.position) {
    if (!options.last_value.empty()) return Position{};
    return FailedPrecondition("it has rows, but no position of an incremental import; say with --last-value where to go on");
  }
  // A saved job has the --last-value of its first run, which would import all later rows again.
  if (options.last_value == progress.position->value) return *progress.position;
  return FailedPrecondition(
      "its position belongs to another source, --where or --check-column; go on from there with --last-value " +
      text::QuoteSqlString(progress.position->value) + ", or import into another target");
}

// The target is ahead of its job if the last run was killed after its commit, or if another command has imported the same source.
Result<bool> IsTargetAhead(const Source& source, const Comparison& is, const Position& of_target, const Position& of_job) {
  if (of_target.value.empty() || of_target.value == of_job.value) return false;
  TUSK_ASSIGN(const uint64_t between, source.Count(AllOf({is(">", of_job.value), is("<=", of_target.value)})));
  return between > 0;
}

Status CheckNoGap(const ImportOptions& options, const Source& source, const Comparison& is, const Position& start,
                  bool is_from_rows) {
  if (start.value.empty() || start.value == options.last_value) return OkStatus();
  TUSK_ASSIGN(const uint64_t older,
              source.Count(AllOf({is("<=", start.value), is_from_rows ? is(">", options.last_value) : ""})));
  if (older <= start.rows) return OkStatus();
  return FailedPrecondition("up to " + text::QuoteSqlName(is.check.name) + " = " + start.value + ", the source has " +
                            std::to_string(older) + " rows and the " + (is_from_rows ? "table only " : "last import saw only ") +
                            std::to_string(start.rows) + "; import all again, or accept the gap with --last-value " +
                            text::QuoteSqlString(start.value) + (is_from_rows ? " in this and all later runs" : ""));
}

// These rows are left out for good or for long, which the number of imported rows does not show.
Status WarnOfRowsOutOfReach(const Source& source, const Comparison& is, const Position& start) {
  if (IsTimeColumn(is.check)) {
    TUSK_ASSIGN(const uint64_t future, source.Count("NOT (" + NotInFuture(is.connection, is.check) + ")"));
    if (future > 0)
      std::cerr << "warning: " << future << " rows are left out until their " << text::QuoteSqlName(is.check.name)
                << " is no longer in the future\n";
  } else if (!start.value.empty()) {
    TUSK_ASSIGN(const std::string highest, source.Max(is.check, is(">=", start.value)));
    if (highest.empty())
      std::cerr << "warning: the source has no row at or above the position " << start.value
                << "; if its numbers have started again, import all again\n";
  }
  return OkStatus();
}

}  // namespace

Result<Horizon> FindHorizon(const ImportOptions& options, const Address& address) {
  TUSK_ASSIGN(auto connection, Connect(address));
  Readers readers(std::move(connection));
  TUSK_ASSIGN(const Source source, Source::Open(options, {options.schema, options.table}, readers));
  TUSK_ASSIGN(const Column check, CheckColumn(options, source));
  TUSK_TRY(CheckLastValue(check, options.last_value));
  const bool is_stamp = options.increment == Increment::kLastModified || check.type.starts_with("timestamp"),
             merges = !options.merge_key.empty();
  Horizon horizon;
  TUSK_ASSIGN(horizon.newest, source.Max(check, IsTimeColumn(check) ? NotInFuture(source.reader(), check) : ""));
  // Stamps may have whole seconds, and then a later row could get the same one.
  if (is_stamp && !merges) std::this_thread::sleep_for(std::chrono::seconds(1));
  const Status awaited = AwaitOpenWriters(source, is_stamp, merges ? kMergePatience : kWriterPatience);
  if (awaited.code() == Code::kUnimplemented) {
    std::cerr << "warning: open transactions are not waited for, because " << awaited.message() << '\n';
  } else if (awaited.code() == Code::kAborted) {
    if (!merges) return Aborted(awaited.message() + "; run the import when it has ended");
    std::cerr << "the position does not advance, because " << awaited.message() << '\n';
    horizon.is_settled = false;
  } else {
    TUSK_TRY(awaited);
  }
  return horizon;
}

Result<Position> ChooseNewRows(const ImportOptions& options, const Address& address, const Horizon& horizon,
                               const TargetProgress& progress, const std::optional<Position>& of_job, Source& source) {
  TUSK_ASSIGN(const Column check, CheckColumn(options, source));
  const Comparison is{source.reader(), check};
  const std::string is_null = IsReadAsNull(source.reader(), check, !options.merge_key.empty());
  const uint64_t hash = HashSource(DisplayName(address) + "\n" + source.from() + "\n" + options.where + "\n" + check.name +
                                   (options.merge_key.empty() ? "" : "\nmerged"));
  TUSK_ASSIGN(Position start, StartingPosition(options, progress, hash));
  bool is_from_job = of_job && options.merge_key.empty();
  if (is_from_job && of_job->source != hash) {
    if (start.value.empty()) {
      return FailedPrecondition(
          "the job's position belongs to another source, --where or --check-column; go on from there with -- --last-value " +
          text::QuoteSqlString(of_job->value) + ", or create another job");
    }
    is_from_job = false;
  }
  if (is_from_job) {
    TUSK_ASSIGN(const bool is_target_ahead, IsTargetAhead(source, is, start, *of_job));
    is_from_job = !is_target_ahead;
  }
  if (is_from_job) {
    if (start.value.empty()) std::cerr << "note: the target has no earlier rows; the job goes on after " << of_job->value << '\n';
    start = *of_job;
  } else if (!start.value.empty() && !options.last_value.empty() && start.value != options.last_value) {
    std::cerr << "note: the target's position is " << start.value << ", so no earlier row is imported for --last-value\n";
  }
  Position next{.source = hash, .value = start.value};
  if (!options.merge_key.empty()) {
    // Rows that are read again replace themselves, so there is no upper limit, and rows without a stamp come each time.
    const std::string changed = AllOf({is(">=", start.value), is(">=", options.last_value)});
    if (!changed.empty()) source.Restrict(changed + " OR " + is_null);
    TUSK_TRY(source.CheckKey("--merge-key", options.merge_key));
    if (horizon.is_settled) next.value = EarlierTime(horizon.newest, kOverlap.count());
    return next;
  }
  TUSK_ASSIGN(const uint64_t nulls, source.Count(is_null));
  if (nulls > 0) {
    return FailedPrecondition("the check column " + text::QuoteSqlName(check.name) + " is NULL in " + std::to_string(nulls) +
                              " rows; fill it, or exclude them with --where");
  }
  const bool is_append = options.increment == Increment::kAppend;
  if (is_append) TUSK_TRY(CheckNoGap(options, source, is, start, progress.is_from_rows && !is_from_job));
  TUSK_TRY(WarnOfRowsOutOfReach(source, is, start));
  const std::string fresh =
      horizon.newest.empty()
          ? "1 = 0"
          : AllOf({is(">", start.value), is(is_append ? ">" : ">=", options.last_value), is("<=", horizon.newest)});
  // The horizon is lower than the position if the newest rows were deleted.
  TUSK_ASSIGN(const std::string newest, source.Max(check, fresh));
  if (!newest.empty()) next.value = newest;
  if (is_append && !next.value.empty()) {
    TUSK_ASSIGN(next.rows, source.Count(is("<=", next.value)));
  }
  source.Restrict(fresh);
  return next;
}

}  // namespace tusk::databases
