#include "sqlgateway/execution/engine/codecs/nested_codecs.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/functions/array_shape.h"
#include "sqlgateway/values/protocol/value_bytes.h"
#include "sqlgateway/values/types/array_text.h"
#include "sqlgateway/values/types/record_text.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {
namespace {

using duckdb::FlatVector;
using duckdb::ListVector;
using duckdb::LogicalType;

using CodecReader = Status (Codec::*)(std::string_view, const ValueOut&);
using CodecWriter = void (Codec::*)(const ValueIn&, std::string*);

Status ReadPart(Codec& codec, CodecReader read, std::optional<std::string_view> bytes, const ValueOut& out) {
  if (bytes) return (codec.*read)(*bytes, out);
  FlatVector::SetNull(out.vector, out.row, true);
  return OkStatus();
}

void AppendFramedPart(Codec& codec, CodecWriter write, const ValueIn& value, std::string* out) {
  const size_t offset = BeginValue(out);
  if (FlatVector::IsNull(value.vector, value.row)) return;
  (codec.*write)(value, out);
  EndValue(offset, out);
}

class ArrayCodec : public Codec {
 public:
  ArrayCodec(std::unique_ptr<Codec> element, size_t dimensions, uint32_t element_oid)
      : element_(std::move(element)), dimensions_(dimensions), element_oid_(element_oid) {}

  LogicalType EngineType() const override { return NestedListType(element_->EngineType(), dimensions_); }

  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_ASSIGN(const types::ArrayElements array, types::ParseArrayText(text));
    return Read(array, &Codec::Input, out);
  }

  Status Receive(std::string_view bytes, const ValueOut& out) override {
    TUSK_ASSIGN(const types::ArrayElements array, types::ParseArrayBinary(bytes, element_oid_));
    if (element_oid_ != types::oid::kText) return Read(array, &Codec::Receive, out);
    for (const auto& element : array.elements) TUSK_TRY(CheckUtf8(element ? *element : std::string_view()));
    return Read(array, &Codec::Input, out);
  }

  void Output(const ValueIn& value, std::string* out) override { OutputLevel(value, 1, out); }

  void Send(const ValueIn& value, std::string* out) override {
    rows_.clear();
    const ArrayShape shape = ReadArrayShape(value.vector, value.row, dimensions_, &rows_);
    if (shape.is_ragged) Raise(RaggedArray());
    ValueIn element(InnermostElements(value.vector, dimensions_));
    const bool has_null = std::ranges::any_of(rows_, [&](size_t row) { return FlatVector::IsNull(element.vector, row); });
    types::AppendArrayHeader(shape.Lengths(), has_null, element_oid_, out);
    for (const size_t row : rows_) {
      element.row = row;
      AppendFramedPart(*element_, element_oid_ == types::oid::kText ? &Codec::Output : &Codec::Send, element, out);
    }
  }

 protected:
  Status Read(const types::ArrayElements& array, CodecReader read, const ValueOut& out) {
    if (array.elements.empty()) return AppendArray(out, std::vector<size_t>{0}), OkStatus();
    if (array.lengths.size() != dimensions_) return WrongDimensions(array.lengths.size(), dimensions_);
    ValueOut element = AppendArray(out, array.lengths);
    for (const auto& bytes : array.elements) {
      TUSK_TRY(ReadPart(*element_, read, bytes, element));
      ++element.row;
    }
    return OkStatus();
  }

 private:
  void OutputLevel(const ValueIn& list, size_t level, std::string* out) {
    const auto& entry = list.Get<duckdb::list_entry_t>();
    *out += '{';
    for (ValueIn item(ListVector::GetChild(list.vector), entry.offset); item.row < entry.offset + entry.length; ++item.row) {
      if (item.row > entry.offset) *out += ',';
      if (FlatVector::IsNull(item.vector, item.row)) {
        *out += "NULL";
      } else if (level < dimensions_) {
        OutputLevel(item, level + 1, out);
      } else {
        const size_t begin = out->size();
        element_->Output(item, out);
        types::QuoteArrayElement(begin, out);
      }
    }
    *out += '}';
  }

  const std::unique_ptr<Codec> element_;
  const size_t dimensions_;
  const uint32_t element_oid_;
  std::vector<size_t> rows_;
};

class CatalogVectorCodec final : public ArrayCodec {
 public:
  CatalogVectorCodec(std::unique_ptr<Codec> element, uint32_t element_oid) : ArrayCodec(std::move(element), 1, element_oid) {}

  Status Input(std::string_view text, const ValueOut& out) override {
    types::ArrayElements array;
    for (size_t begin = 0; (begin = text.find_first_not_of(' ', begin)) != std::string_view::npos;) {
      begin += array.elements.emplace_back(text.substr(begin, text.find(' ', begin) - begin))->size();
    }
    array.lengths = {array.elements.size()};
    return Read(array, &Codec::Input, out);
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    std::string from_one(bytes);
    if (from_one.size() > kLowerBoundByte) ++from_one[kLowerBoundByte];
    return ArrayCodec::Receive(from_one, out);
  }
  void Output(const ValueIn& value, std::string* out) override {
    std::string array;
    ArrayCodec::Output(value, &array);
    std::ranges::replace(array, ',', ' ');
    out->append(array, 1, array.size() - 2);
  }
  void Send(const ValueIn& value, std::string* out) override {
    const size_t bound = out->size() + kLowerBoundByte;
    ArrayCodec::Send(value, out);
    if (bound < out->size()) (*out)[bound] = 0;
  }

 private:
  // The offset of the lowest byte of the first dimension's lower bound in the binary form.
  static constexpr size_t kLowerBoundByte = 19;
};

class RecordCodec final : public Codec {
 public:
  explicit RecordCodec(std::vector<RecordFieldCodec> fields) : fields_(std::move(fields)) {}

  LogicalType EngineType() const override {
    duckdb::child_list_t<LogicalType> children;
    for (const RecordFieldCodec& field : fields_)
      children.emplace_back(duckdb::Identifier(field.name), field.codec->EngineType());
    return LogicalType::STRUCT(std::move(children));
  }

  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_ASSIGN(const auto texts, types::ParseRecordText(text, fields_.size()));
    auto& vectors = duckdb::StructVector::GetEntries(out.vector);
    for (size_t i = 0; i < fields_.size(); ++i)
      TUSK_TRY(ReadPart(*fields_[i].codec, &Codec::Input, texts[i], ValueOut(vectors[i], out.row)));
    return OkStatus();
  }

  Status Receive(std::string_view bytes, const ValueOut& out) override {
    int32_t count = 0;
    if (!TakeInt32(&bytes, &count)) return InvalidBinary("record");
    if (static_cast<size_t>(count) != fields_.size()) {
      return Refuse(sqlstate::kDatatypeMismatch,
                    "wrong number of columns: " + std::to_string(count) + ", expected " + std::to_string(fields_.size()));
    }
    auto& vectors = duckdb::StructVector::GetEntries(out.vector);
    for (size_t i = 0; i < fields_.size(); ++i) {
      int32_t oid = 0;
      std::optional<std::string_view> value;
      if (!TakeInt32(&bytes, &oid) || !TakeValue(&bytes, &value)) return InvalidBinary("record");
      if (static_cast<uint32_t>(oid) != fields_[i].oid) {
        return Refuse(sqlstate::kDatatypeMismatch, "binary data has type " + std::to_string(oid) + " instead of expected " +
                                                       std::to_string(fields_[i].oid) + " in record column " +
                                                       std::to_string(i + 1));
      }
      TUSK_TRY(ReadPart(*fields_[i].codec, &Codec::Receive, value, ValueOut(vectors[i], out.row)));
    }
    return bytes.empty() ? OkStatus() : InvalidBinary("record");
  }

  void Output(const ValueIn& value, std::string* out) override {
    const auto& vectors = duckdb::StructVector::GetEntries(value.vector);
    *out += '(';
    for (size_t i = 0; i < fields_.size(); ++i) {
      if (i > 0) *out += ',';
      if (FlatVector::IsNull(vectors[i], value.row)) continue;
      const size_t begin = out->size();
      fields_[i].codec->Output(ValueIn(vectors[i], value.row), out);
      types::QuoteRecordField(begin, out);
    }
    *out += ')';
  }

  void Send(const ValueIn& value, std::string* out) override {
    const auto& vectors = duckdb::StructVector::GetEntries(value.vector);
    AppendBigEndian32(static_cast<uint32_t>(fields_.size()), out);
    for (size_t i = 0; i < fields_.size(); ++i) {
      AppendBigEndian32(fields_[i].oid, out);
      AppendFramedPart(*fields_[i].codec, &Codec::Send, ValueIn(vectors[i], value.row), out);
    }
  }

 private:
  const std::vector<RecordFieldCodec> fields_;
};

}  // namespace

std::unique_ptr<Codec> MakeArrayCodec(std::unique_ptr<Codec> element, size_t dimensions, uint32_t element_oid) {
  return std::make_unique<ArrayCodec>(std::move(element), dimensions, element_oid);
}

std::unique_ptr<Codec> MakeCatalogVectorCodec(std::unique_ptr<Codec> element, uint32_t element_oid) {
  return std::make_unique<CatalogVectorCodec>(std::move(element), element_oid);
}

std::unique_ptr<Codec> MakeRecordCodec(std::vector<RecordFieldCodec> fields) {
  return std::make_unique<RecordCodec>(std::move(fields));
}

}  // namespace tusk::sql::engine
