// What the folders above mapreduce may know of streams, for connectors of their own: Source, Environment, and Main with MoreSettings.
//
// Thread: as mapreduce/datastream/source.h.
#pragma once

#include "mapreduce/datastream/main.h"
