// A codec converts the values of one PostgreSQL type between the engine and PostgreSQL's text and binary forms. The same codec
// serves literals, parameters, COPY, defaults, external files and results, so a text has one meaning however it arrives.
//
// A codec never sees NULL. Codecs of arrays and records are built from those of their parts, see codecs.h.
//
// Errors: a Status with PostgreSQL's SQLSTATE.
// Thread: one. A codec lives for one statement at most, so it may cache the session's settings.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include <duckdb/common/types/vector.hpp>
#include <duckdb/common/vector/flat_vector.hpp>
#include <duckdb/common/vector/string_vector.hpp>
#include "common/base/result.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace duckdb {
class ClientContext;
class DatabaseInstance;
}  // namespace duckdb

namespace tusk::sql::engine {

// The settings of the session that text forms depend on. It outlives the codecs that are made with it.
class CodecContext {
 public:
  // Without a client, the time zone is UTC and the transaction time is the current time.
  explicit CodecContext(duckdb::ClientContext* client, bool forces_iso_dates = false)
      : client_(client), forces_iso_dates_(forces_iso_dates) {}

  // Whether dates are written in the ISO format, whatever DateStyle says.
  bool forces_iso_dates() const { return forces_iso_dates_; }
  // Microseconds since 1970 in UTC, for 'now' and 'today'. A plan with a constant that has asked for it is not reused.
  int64_t TransactionMicros() const;
  bool used_transaction_time() const { return used_transaction_time_; }
  // For further settings. It may be null.
  duckdb::ClientContext* client() const { return client_; }

 private:
  duckdb::ClientContext* const client_;
  const bool forces_iso_dates_;
  mutable bool used_transaction_time_ = false;
};

// A row of a flat vector that is read.
struct ValueIn {
  explicit ValueIn(const duckdb::Vector& flat, size_t index = 0)
      : vector(flat), data(duckdb::FlatVector::GetDataUnsafe(flat)), row(index) {}

  const duckdb::LogicalType& type() const { return vector.GetType(); }
  // T is the physical type of the vector, such as int32_t, duckdb::date_t or duckdb::hugeint_t.
  template <class T>
  const T& Get() const {
    return reinterpret_cast<const T*>(data)[row];
  }
  // The content of a VARCHAR or BLOB.
  std::string_view Bytes() const { return {Get<duckdb::string_t>().GetData(), Get<duckdb::string_t>().GetSize()}; }

  const duckdb::Vector& vector;
  duckdb::const_data_ptr_t data;
  size_t row;
};

// A row of a flat vector that is written. The vector has the codec's EngineType().
struct ValueOut {
  explicit ValueOut(duckdb::Vector& flat, size_t index = 0)
      : vector(flat), data(duckdb::FlatVector::GetDataMutableUnsafe(flat)), row(index) {}

  const duckdb::LogicalType& type() const { return vector.GetType(); }
  template <class T>
  void Set(const T& value) const {
    reinterpret_cast<T*>(data)[row] = value;
  }
  // Copies the bytes into a VARCHAR or BLOB.
  void SetBytes(std::string_view bytes) const {
    Set(bytes.size() <= duckdb::string_t::INLINE_LENGTH
            ? duckdb::string_t(bytes.data(), static_cast<uint32_t>(bytes.size()))
            : duckdb::StringVector::AddStringOrBlob(vector, bytes.data(), bytes.size()));
  }

  duckdb::Vector& vector;
  duckdb::data_ptr_t data;
  size_t row;
};

// The codec of a type with a modifier, such as numeric(10,2).
class Codec {
 public:
  virtual ~Codec() = default;

  // The type of the values that Input, Receive and Fit write.
  virtual duckdb::LogicalType EngineType() const = 0;
  // Whether Output, Send and Fit can read values of this type. Their callers cast any other value to EngineType() first.
  virtual bool Reads(const duckdb::LogicalType& type) const { return type == EngineType(); }

  // These read the text form and the binary form, and apply the modifier as an assignment does. `text` is valid UTF-8 without
  // zero bytes, whereas `bytes` is unchecked.
  virtual Status Input(std::string_view text, const ValueOut& out) = 0;
  virtual Status Receive(std::string_view bytes, const ValueOut& out) = 0;
  // These append the text form and the binary form. They may call Raise for a value that has none.
  virtual void Output(const ValueIn& value, std::string* out) = 0;
  virtual void Send(const ValueIn& value, std::string* out) = 0;

  // Whether Fit can change or refuse a value of this type. If it cannot, Fit is not called, and the value is cast.
  virtual bool NeedsFit(const duckdb::LogicalType& /*type*/) const { return false; }
  // Applies the modifier. An explicit cast cuts a string that an assignment refuses.
  virtual Status Fit(const ValueIn& value, bool is_explicit, const ValueOut& out);

  // For a type with several representations: returns the best one for a constant that Input has read.
  virtual duckdb::Value Constant(duckdb::Value value) const { return value; }
};

// Returns 22P03, the error for a binary form of the wrong size or content.
Status InvalidBinary(std::string_view type_name);
// Returns 22021 unless the bytes are valid UTF-8 without zero bytes.
Status CheckUtf8(std::string_view bytes);

// Each family of types has two hooks. The first returns the codec for one of its types, or null for any other type. `modifier`
// is PostgreSQL's typmod, as in pg_attribute, or -1. The second registers the family's functions, for sessions and for stages.
std::unique_ptr<Codec> MakeNumberCodec(uint32_t oid, int32_t modifier, const CodecContext& context);
void AddNumberFunctions(duckdb::DatabaseInstance& database);
std::unique_ptr<Codec> MakeTimeCodec(uint32_t oid, int32_t modifier, const CodecContext& context);
void AddTimeFunctions(duckdb::DatabaseInstance& database);
std::unique_ptr<Codec> MakeStringCodec(uint32_t oid, int32_t modifier, const CodecContext& context);
void AddStringFunctions(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
