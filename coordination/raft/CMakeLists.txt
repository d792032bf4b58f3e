tusk_library(coordination_raft SOURCES configuration.cc election.cc interventions.cc membership.cc raft.cc reads.cc replication.cc term_log.cc DEPS
                 tusk::common_base tusk::coordination_log)
