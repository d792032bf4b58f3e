// This header has moved. Its old path keeps working.
#pragma once

#include "ingest/client/proto_row.h"
