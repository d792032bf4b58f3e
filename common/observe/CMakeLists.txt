tusk_library(common_observe
  SOURCES daily_log.cc draining.cc log_file.cc log_record.cc logging.cc machine_metrics.cc metrics.cc proc_file.cc process_metrics.cc
  DEPS tusk::common_base tusk::common_storage)
