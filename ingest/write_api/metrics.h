// The server's metrics. Thread: any.
#pragma once

#include <map>

#include "common/observe/metrics.h"
#include "ingest/write_api/refusal.h"

namespace tusk::sql::ingest {

struct IngestMetrics {
  observe::Metrics registry;
  observe::Gauge& connections = registry.Gauge("tusk_ingest_connections", "AppendRows calls that are open.");
  observe::Counter& rows = registry.Counter("tusk_ingest_rows_total", "Rows acknowledged, without dead letters.");
  observe::Counter& bytes = registry.Counter("tusk_ingest_bytes_total", "Bytes of acknowledged rows, as the row log has them.");
  observe::Counter& dead_letters =
      registry.Counter("tusk_ingest_dead_letters_total", "Rows that did not fit and were kept as dead letters.");
  observe::Histogram& append_seconds = registry.Histogram(
      "tusk_ingest_append_seconds", "From the arrival of an append to its answer, from when its rows can be read.",
      observe::LatencyBuckets());
  observe::Histogram& flush_seconds =
      registry.Histogram("tusk_ingest_move_seconds", "From the oldest row of a move to the commit that has it in Parquet.",
                         {0.1, 0.3, 1, 3, 6, 10, 30, 100, 300, 1000});
  observe::Counter& failed_flushes =
      registry.Counter("tusk_ingest_failed_moves_total", "Attempts to move rows into Parquet that have failed.");
  observe::Gauge& failing_tables =
      registry.Gauge("tusk_ingest_failing_tables", "Tables whose last move into Parquet has failed.");
  observe::Gauge& backlog_bytes =
      registry.Gauge("tusk_ingest_backlog_bytes", "Bytes in row logs that wait to be moved into Parquet.");

  observe::Counter refused;  // of all codes

  void Refused(Refusal::Kind kind) {
    refused.Increment();
    refused_by_kind_.at(kind).Increment();
  }

 private:
  observe::Counter& RefusedWith(const char* code) {
    return registry.Counter("tusk_ingest_refused_total", "Appends, and calls for them, answered with an error.",
                            {{"code", code}});
  }

  // All are there from the start: Prometheus sees no increase in the first value of a series.
  const std::map<Refusal::Kind, observe::Counter&> refused_by_kind_ = {
      {Refusal::Kind::kInvalidArgument, RefusedWith("invalid_argument")},
      {Refusal::Kind::kNotFound, RefusedWith("not_found")},
      {Refusal::Kind::kAlreadyExists, RefusedWith("already_exists")},
      {Refusal::Kind::kPermissionDenied, RefusedWith("permission_denied")},
      {Refusal::Kind::kResourceExhausted, RefusedWith("resource_exhausted")},
      {Refusal::Kind::kFailedPrecondition, RefusedWith("failed_precondition")},
      {Refusal::Kind::kAborted, RefusedWith("aborted")},
      {Refusal::Kind::kOutOfRange, RefusedWith("out_of_range")},
      {Refusal::Kind::kUnavailable, RefusedWith("unavailable")},
      {Refusal::Kind::kUnauthenticated, RefusedWith("unauthenticated")},
  };
};

}  // namespace tusk::sql::ingest
