// This header has moved. Its old path keeps working.
#pragma once

#include "ingest/client/row_writer.h"
