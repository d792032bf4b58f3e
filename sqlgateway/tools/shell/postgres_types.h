// The types of PostgreSQL that are not shown as any text, by the oids that it gives them in pg_type.
//
// Thread: pure functions.
#pragma once

#include <cstdint>

namespace tusk::sql::shell {

enum TypeOid : uint32_t {
  kBoolOid = 16,
  kInt8Oid = 20,
  kInt2Oid = 21,
  kInt4Oid = 23,
  kTextOid = 25,
  kOidOid = 26,
  kXidOid = 28,
  kCidOid = 29,
  kJsonOid = 114,
  kFloat4Oid = 700,
  kFloat8Oid = 701,
  kMoneyOid = 790,
  kNumericOid = 1700,
  kJsonbOid = 3802,
  kXid8Oid = 5069
};

inline bool IsNumber(uint32_t type) {
  switch (type) {
    case kInt8Oid:
    case kInt2Oid:
    case kInt4Oid:
    case kOidOid:
    case kXidOid:
    case kCidOid:
    case kFloat4Oid:
    case kFloat8Oid:
    case kMoneyOid:
    case kNumericOid:
    case kXid8Oid: return true;
    default: return false;
  }
}

}  // namespace tusk::sql::shell
