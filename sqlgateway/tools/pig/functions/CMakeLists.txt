tusk_library(sqlgateway_pig_builtins SOURCES builtins.cc DEPS tusk::common_base)
if(TUSK_HAS_SQL)
  # What needs no engine.
  tusk_library(sqlgateway_pig_values
    SOURCES datetime.cc datetime_pattern.cc java_pattern.cc java_text.cc
    DEPS tusk::sqlgateway_hive_functions tusk::sqlgateway_times)
  tusk_library(sqlgateway_pig_functions SOURCES scalar_functions.cc DEPS tusk::sqlgateway_engine tusk::sqlgateway_pig_values)
endif()
