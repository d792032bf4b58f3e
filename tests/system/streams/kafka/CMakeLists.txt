# test_topics.py runs these beside Apache Kafka's server.
if(TARGET PkgConfig::rdkafka)
  tusk_binary(copy_topic SOURCES copy_topic.cc DEPS tusk::mapreduce_datastream)
  tusk_binary(two_writers SOURCES two_writers.cc DEPS tusk::mapreduce_datastream_kafka)
  # This one needs no server.
  tusk_test(kafka_fetch_errors_test SOURCES fetch_errors_test.cc DEPS tusk::mapreduce_datastream_kafka LABELS integration)
endif()
