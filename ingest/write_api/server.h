// `tusk ingest`: BigQuery's Storage Write API for the tables of the warehouse, and its pages. See docs/ingest/write-api.md.
//
// Thread: any. Owner: it serves until it is destroyed; then it answers what it has read, and moves all rows into Parquet.
#pragma once

#include <memory>

#include "common/base/result.h"
#include "common/config/config.h"

namespace tusk::sql::ingest {

class Server {
 public:
  // kAlreadyExists: a port is taken.
  static Result<std::unique_ptr<Server>> Start(const config::Config& config);
  virtual ~Server() = default;
};

}  // namespace tusk::sql::ingest
