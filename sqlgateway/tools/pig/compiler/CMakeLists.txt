# Pig Latin's schemas and SQL. It needs neither the engine nor the file system.
tusk_library(sqlgateway_pig_compiler
  SOURCES aggregates.cc bags.cc calls.cc compiler.cc expressions.cc foreach.cc frame.cc generate.cc keyed.cc operators.cc planner.cc relation.cc schema.cc
    statements.cc structures.cc value.cc
  DEPS tusk::common_base tusk::common_text tusk::sqlgateway_pig_builtins)
