tusk_library(workflow_page SOURCES flow_json.cc flow_metrics.cc flow_overview.cc graph.cc lineage_json.cc pages.cc
  DEPS tusk::common_http tusk::common_observe tusk::workflow_core tusk::workflow_plan)
tusk_pages(workflow_page SchedulerPageFiles flows.css)
