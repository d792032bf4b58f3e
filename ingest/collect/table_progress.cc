#include "ingest/collect/table_progress.h"

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "ingest/collect/spool.h"

namespace tusk::collect {
namespace {

constexpr std::string_view kPlaceMark = "TUSKSTR1";

}  // namespace

std::string EncodeTableProgress(const TableProgress& place) {
  ByteWriter out;
  out.Text(place.segment);
  out.Text(place.stream);
  out.Number(place.byte);
  out.Signed(place.offset);
  out.Number(place.refused_bytes);
  out.Number(place.refused.size());
  for (const uint64_t byte : place.refused) out.Number(byte);
  return WithMarkAndChecksum(kPlaceMark, out.view());
}

Result<TableProgress> DecodeTableProgress(std::string_view bytes) {
  TUSK_ASSIGN(const std::string_view fields, CheckedFields(kPlaceMark, bytes));
  ByteReader in(fields);
  TableProgress place{std::string(in.Text()), std::string(in.Text()), in.Number(), in.Signed(), {}, in.Number()};
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) place.refused.insert(in.Number());
  if (!in.AtEnd()) return Corruption("its fields do not add up");
  return place;
}

}  // namespace tusk::collect
