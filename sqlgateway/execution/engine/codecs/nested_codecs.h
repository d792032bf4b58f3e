// The codecs of arrays and records, which are built from the codecs of their parts.
//
// Thread: as in codec.h.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/codecs/codec.h"

namespace tusk::sql::engine {

// `element_oid` is the type that the binary form names. If that is text, the elements are sent in their text form.
std::unique_ptr<Codec> MakeArrayCodec(std::unique_ptr<Codec> element, size_t dimensions, uint32_t element_oid);
// For int2vector and oidvector, whose text form is "1 2 3" and whose subscripts start at 0.
std::unique_ptr<Codec> MakeCatalogVectorCodec(std::unique_ptr<Codec> element, uint32_t element_oid);

struct RecordFieldCodec {
  std::string name{};
  uint32_t oid = 0;
  std::unique_ptr<Codec> codec{};
};
std::unique_ptr<Codec> MakeRecordCodec(std::vector<RecordFieldCodec> fields);

}  // namespace tusk::sql::engine
