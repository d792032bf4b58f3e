"""The tests that dbt publishes for adapters (dbt-tests-adapter), unchanged. Left out are those of features that dbt-postgres lacks, such as
Python models, those that send no SQL of their own, and most variants of the tests below."""
import importlib

from dbt.tests.adapter.grants import test_model_grants

# For each module of dbt.tests.adapter, the names of its classes without the prefix Base.
SUITE = {
    "basic.test_adapter_methods": "AdapterMethod",
    "basic.test_base": "SimpleMaterializations",
    "basic.test_docs_generate": "DocsGenerate",
    "basic.test_ephemeral": "Ephemeral",
    "basic.test_generic_tests": "GenericTests",
    "basic.test_incremental": "Incremental",
    "basic.test_singular_tests": "SingularTests",
    "basic.test_snapshot_check_cols": "SnapshotCheckCols",
    "basic.test_snapshot_timestamp": "SnapshotTimestamp",
    "basic.test_table_materialization": "TableMaterialization",
    "column_types.test_column_types": "PostgresColumnTypes",
    "concurrency.test_concurrency": "Concurrency",
    "constraints.test_constraints": "TableConstraintsColumnsEqual ConstraintsRollback ModelConstraintsRuntimeEnforcement",
    "dbt_show.test_dbt_show": "ShowLimit",
    "empty.test_empty": "TestEmpty",
    "hooks.test_model_hooks": "PrePostModelHooksOnSeeds",
    "incremental.test_incremental_merge_exclude_columns": "MergeExcludeColumns",
    "incremental.test_incremental_microbatch": "Microbatch",
    "incremental.test_incremental_on_schema_change": "IncrementalOnSchemaChange",
    "incremental.test_incremental_predicates": "IncrementalPredicates",
    "persist_docs.test_persist_docs": "PersistDocs",
    "relations.test_changing_relation_type": "ChangeRelationTypeValidator",
    "relations.test_dropping_schema_named": "DropSchemaNamed",
    "simple_seed.test_seed": "SeedConfigFullRefreshOn",
    "simple_seed.test_seed_type_override": "SimpleSeedColumnOverride",
    "simple_snapshot.test_various_configs": "SnapshotMultiUniqueKey",
    "store_test_failures_tests.test_store_test_failures": "StoreTestFailures",
    "unit_testing.test_types": "UnitTestingTypes",
    "utils.data_types.test_type_numeric": "TypeNumeric",
    "utils.test_any_value": "AnyValue",
    "utils.test_array_concat": "ArrayConcat",
    "utils.test_cast_bool_to_text": "CastBoolToText",
    "utils.test_current_timestamp": "CurrentTimestampAware",
    "utils.test_date_spine": "DateSpine",
    "utils.test_date_trunc": "DateTrunc",
    "utils.test_dateadd": "DateAdd",
    "utils.test_datediff": "DateDiff",
    "utils.test_hash": "Hash",
    "utils.test_last_day": "LastDay",
    "utils.test_listagg": "Listagg",
    "utils.test_split_part": "SplitPart",
    "utils.test_validate_sql": "ValidateSqlMethod",
}

for module, names in SUITE.items():
    for name in names.split():
        globals()[f"Test{name}"] = type(f"Test{name}", (getattr(importlib.import_module(f"dbt.tests.adapter.{module}"), f"Base{name}"),), {})


class TestModelGrants(test_model_grants.BaseModelGrants):
    pass
