// A table of a PostgreSQL server as the sink of a stream, exactly once.
//
//   visits.To(PostgresTable(env, "host=db dbname=shop", "visits", {.columns = {"url", "bytes"}}));
//   totals.To(PostgresTable(env, "postgresql://db/shop", "stats.totals", {.columns = {"url", "n"}, .upsert_key = {"url"}}));
//
// With a key, a column named _change_type is not written, and may say that the row deletes its key: "delete" or "update_preimage".
// The program loads libpq when it first uses this sink, so other programs do not need that library.
//
// Durability: one transaction writes the rows of a batch and its number, so a batch that comes again is skipped.
// Errors: a row that the server refuses is rejected (ExternalSink::reject). Other errors are retried.
// Thread: as output.h.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "mapreduce/datastream/environment.h"
#include "mapreduce/datastream/output.h"
#include "mapreduce/records/columns.h"

namespace tusk::stream {

struct PostgresOptions {
  // The column of each number and string in the record, in order. A struct that names its fields with Columns needs none.
  std::vector<std::string> columns{};
  // The columns of a unique index, by which a row replaces an earlier one. Without any, rows are appended.
  std::vector<std::string> upsert_key{};
  // Where the sink records its last batch. The default is tusk_stream_progress in the table's schema. It is created if needed.
  std::string progress_table{};
};

// A sink for records that are lines of PostgreSQL's CSV format. `connection` is a connection string or URI of libpq, and `table` a
// name as SQL writes it. It refuses the program if the server can be reached and the table does not fit.
OutputSpec PostgresSinkSpec(Environment& env, std::string connection, std::string table, PostgresOptions options);

namespace postgres_internal {

void AppendText(std::string_view text, std::string* out);
void AppendTime(std::chrono::sys_time<std::chrono::microseconds> time, std::string* out);

template <class Field>
void AppendField(const Field& field, std::string* out) {
  if constexpr (std::is_convertible_v<const Field&, std::string_view>) {
    AppendText(field, out);
  } else if constexpr (std::is_same_v<Field, char>) {
    AppendText({&field, 1}, out);
  } else if constexpr (requires { field.time_since_epoch(); }) {
    AppendTime(std::chrono::floor<std::chrono::microseconds>(field), out);
  } else if constexpr (requires { field.has_value(); }) {
    if (field.has_value()) AppendField(*field, out);
  } else {
    form_internal::AppendNumber(field, out);
  }
}

// Calls f(field) for each number and string of a record.
template <class T, class F>
void EachField(const T& record, const F& f) {
  const auto each = [&f](const auto&... part) { (postgres_internal::EachField(part, f), ...); };
  if constexpr (mr::HasColumns<T>) {
    const auto parts = T::Parts(record);
    std::apply(each, static_cast<const typename decltype(parts)::tuple&>(parts));
  } else if constexpr (mr::codec_internal::HasParts<T>) {
    std::apply(each, T::Parts(record));
  } else if constexpr (form_internal::kIsGroup<T>) {
    std::apply(each, record);
  } else {
    f(record);
  }
}

}  // namespace postgres_internal

struct AsPostgresRow {
  template <class T>
  void operator()(const T& record, std::string* out) const {
    postgres_internal::EachField(record, [out](const auto& field) {
      postgres_internal::AppendField(field, out);
      out->push_back(',');
    });
    if (!out->empty()) out->back() = '\n';
  }
};

class PostgresOutput : public OutputSpec {
 public:
  PostgresOutput(Environment& env, std::string connection, std::string table, PostgresOptions table_options)
      : env_(&env), connection_(std::move(connection)), table_(std::move(table)), table_options_(std::move(table_options)) {}

  // Stream::To calls this with the type of its records.
  template <class T>
  void Bind() {
    const T record{};
    if constexpr (mr::HasColumns<T>) {
      const auto names = T::Parts(record).names;
      if (table_options_.columns.empty()) table_options_.columns.assign(names.begin(), names.end());
    }
    size_t fields = 0;
    postgres_internal::EachField(record, [&fields](const auto&) { ++fields; });
    BindFields(fields);
  }
  template <class Append>
  static AsPostgresRow FormOf(Append /*unused*/) {
    static_assert(std::is_same_v<Append, AsText>, "PostgresTable takes no format. Name the columns in its option .columns.");
    return {};
  }

 private:
  void BindFields(size_t fields);

  Environment* env_;
  std::string connection_, table_;
  PostgresOptions table_options_;
};

inline PostgresOutput PostgresTable(Environment& env, std::string connection, std::string table, PostgresOptions options = {}) {
  return {env, std::move(connection), std::move(table), std::move(options)};
}

}  // namespace tusk::stream
