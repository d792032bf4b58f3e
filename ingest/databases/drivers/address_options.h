// The options that an address of PostgreSQL or MySQL can have, also in the spelling of their JDBC drivers.
//
// Thread: pure functions.
#pragma once

#include "ingest/databases/drivers/address.h"

namespace tusk::databases {

// This parameter of JDBC is no keyword of libpq.
inline constexpr const char* kSearchPathOption = "currentschema";

// Stores the option under libpq's name for it. An unknown one is kInvalidArgument.
Status SetAddressOption(Address& address, std::string_view name, std::string_view value);

// Whether the option can neither read a file, nor use the process's identity, nor lead to another host.
bool IsHarmlessOption(std::string_view name);

}  // namespace tusk::databases
