// This header has moved. Its old path keeps working.
#pragma once

#include "mapreduce/datastream/checkpoint/poison_isolation.h"
