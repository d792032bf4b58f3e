# The types json and jsonb (PostgreSQL's manual, 8.14 and 9.16).
#
# A cast to the engine type JSONB brings a JSON text into the normal form of jsonb, so most constructors of jsonb are those of json.
# The constructors take the text forms of their arguments, together with their types.

# Earlier releases and other writers of a table may have stored jsonb as it was written.
stored (jsonb) = tusk_stored_jsonb($1)
compare (jsonb, jsonb)

# Casts
cast assignment(json) -> jsonb = CAST($1 AS JSONB)
cast assignment(jsonb) -> json = CAST($1 AS JSON)
cast explicit(jsonb) -> bool = tusk_jsonb_scalar($1, 'boolean') = 'true'
cast explicit(jsonb) -> numeric = tusk_input(tusk_jsonb_scalar($1, 'numeric'), 'numeric')
cast explicit(jsonb) -> int2 = CAST(tusk_input(tusk_jsonb_scalar($1, 'smallint'), 'numeric') AS SMALLINT)
cast explicit(jsonb) -> int4 = CAST(tusk_input(tusk_jsonb_scalar($1, 'integer'), 'numeric') AS INTEGER)
cast explicit(jsonb) -> int8 = CAST(tusk_input(tusk_jsonb_scalar($1, 'bigint'), 'numeric') AS BIGINT)
cast explicit(jsonb) -> float4 = tusk_input(tusk_jsonb_scalar($1, 'real'), 'float4')
cast explicit(jsonb) -> float8 = tusk_input(tusk_jsonb_scalar($1, 'double precision'), 'float8')

# Parts of a json value
operator ->(json, text) -> json = tusk_json_object_field($1, $2)
operator ->>(json, text) -> text = tusk_json_object_field_text($1, $2)
operator ->(json, int4) -> json = tusk_json_array_element($1, $2)
operator ->>(json, int4) -> text = tusk_json_array_element_text($1, $2)
operator #>(json, text[]) -> json = tusk_json_extract_path($1, $2)
operator #>>(json, text[]) -> text = tusk_json_extract_path_text($1, $2)
function json_object_field(json, text) -> json = tusk_$op($1, $2)
function json_object_field_text(json, text) -> text = tusk_$op($1, $2)
function json_array_element(json, int4) -> json = tusk_$op($1, $2)
function json_array_element_text(json, int4) -> text = tusk_$op($1, $2)
function json_extract_path(json, variadic text) -> json = tusk_$op($1, [$*])
function json_extract_path_text(json, variadic text) -> text = tusk_$op($1, [$*])
function json_typeof(json) -> text = tusk_$op($1)
function json_array_length(json) -> int4 = tusk_$op($1)
set json_array_elements(json) -> (value json) = tusk_$op($1)
set json_array_elements_text(json) -> (value text) = tusk_$op($1)
set json_each(json) -> (key text, value json) = tusk_$op($1)
set json_each_text(json) -> (key text, value text) = tusk_$op($1)
set json_object_keys(json) -> text = tusk_$op($1)
function json_to_record(json) -> record = tusk_input(tusk_json_record_text($1, NULL, [$T0]), $T0)
set json_to_recordset(json) -> record =
  list_transform(tusk_json_array_elements($1), lambda k_object: tusk_input(tusk_json_record_text(k_object, NULL, [$T0]), $T0))
function json_populate_record(anyelement, json) -> anyelement = tusk_input(coalesce(tusk_json_record_text($2, $i1, [$T0]), $i1), $T0)
set json_populate_recordset(anyelement, json) -> anyelement =
  list_transform(tusk_json_array_elements($2), lambda k_object: tusk_input(tusk_json_record_text(k_object, $i1, [$T0]), $T0))

# Constructors of json
function to_json(anyelement) -> json = tusk_to_json($i1, false, [$T1])
function json_build_array() -> json = CAST('[]' AS JSON)
function json_build_array(variadic any) -> json = tusk_json_build_array([$i*], $T*)
function json_build_object() -> json = CAST('{}' AS JSON)
function json_build_object(variadic any) -> json = tusk_json_build_object([$i*], $T*)
function json_object(text[]) -> json = tusk_json_object($1)
function json_object(text[], text[]) -> json = tusk_json_object($1, $2)
function json_strip_nulls(json) -> json = tusk_json_strip_nulls($1)
aggregate json_agg(anyelement) -> json =
  tusk_json_agg(list_transform(list($^$n1$<)$!, lambda k_value: tusk_iso_output(k_value, $T1)), [$T1])
aggregate json_object_agg(any, any) -> json =
  tusk_json_object_agg(list($^[$i1, $i2]$<)$!, [$T1, $T2])
function array_to_json(anyarray, bool default false) -> json = tusk_to_json($i1, $2, [$T1])
function row_to_json(record, bool default false) -> json = tusk_to_json($i1, $2, [$T1])

# Parts of a jsonb value
operator ->(jsonb, text) -> jsonb = tusk_jsonb_object_field($1, $2)
operator ->>(jsonb, text) -> text = tusk_jsonb_object_field_text($1, $2)
operator ->(jsonb, int4) -> jsonb = tusk_jsonb_array_element($1, $2)
operator ->>(jsonb, int4) -> text = tusk_jsonb_array_element_text($1, $2)
operator #>(jsonb, text[]) -> jsonb = tusk_jsonb_extract_path($1, $2)
operator #>>(jsonb, text[]) -> text = tusk_jsonb_extract_path_text($1, $2)
function jsonb_object_field(jsonb, text) -> jsonb = tusk_$op($1, $2)
function jsonb_object_field_text(jsonb, text) -> text = tusk_$op($1, $2)
function jsonb_array_element(jsonb, int4) -> jsonb = tusk_$op($1, $2)
function jsonb_array_element_text(jsonb, int4) -> text = tusk_$op($1, $2)
function jsonb_extract_path(jsonb, variadic text) -> jsonb = tusk_$op($1, [$*])
function jsonb_extract_path_text(jsonb, variadic text) -> text = tusk_$op($1, [$*])
function jsonb_typeof(jsonb) -> text = tusk_$op($1)
function jsonb_array_length(jsonb) -> int4 = tusk_$op($1)
set jsonb_array_elements(jsonb) -> (value jsonb) = tusk_$op($1)
set jsonb_array_elements_text(jsonb) -> (value text) = tusk_$op($1)
set jsonb_each(jsonb) -> (key text, value jsonb) = tusk_$op($1)
set jsonb_each_text(jsonb) -> (key text, value text) = tusk_$op($1)
set jsonb_object_keys(jsonb) -> text = tusk_$op($1)
function jsonb_to_record(jsonb) -> record = tusk_input(tusk_json_record_text($1, NULL, [$T0]), $T0)
set jsonb_to_recordset(jsonb) -> record =
  list_transform(tusk_jsonb_array_elements($1), lambda k_object: tusk_input(tusk_json_record_text(k_object, NULL, [$T0]), $T0))
function jsonb_populate_record(anyelement, jsonb) -> anyelement = tusk_input(coalesce(tusk_json_record_text($2, $i1, [$T0]), $i1), $T0)
set jsonb_populate_recordset(anyelement, jsonb) -> anyelement =
  list_transform(tusk_jsonb_array_elements($2), lambda k_object: tusk_input(tusk_json_record_text(k_object, $i1, [$T0]), $T0))

# Constructors of jsonb
function to_jsonb(anyelement) -> jsonb = CAST(tusk_to_json($i1, false, [$T1]) AS JSONB)
function jsonb_build_array() -> jsonb = CAST('[]' AS JSONB)
function jsonb_build_array(variadic any) -> jsonb = CAST(tusk_json_build_array([$i*], $T*) AS JSONB)
function jsonb_build_object() -> jsonb = CAST('{}' AS JSONB)
function jsonb_build_object(variadic any) -> jsonb = CAST(tusk_json_build_object([$i*], $T*) AS JSONB)
function jsonb_object(text[]) -> jsonb = CAST(tusk_json_object($1) AS JSONB)
function jsonb_object(text[], text[]) -> jsonb = CAST(tusk_json_object($1, $2) AS JSONB)
function jsonb_strip_nulls(jsonb) -> jsonb = CAST(tusk_json_strip_nulls($1) AS JSONB)
aggregate jsonb_agg(anyelement) -> jsonb =
  CAST(tusk_json_agg(list_transform(list($^$n1$<)$!, lambda k_value: tusk_iso_output(k_value, $T1)), [$T1]) AS JSONB)
aggregate jsonb_object_agg(any, any) -> jsonb =
  CAST(tusk_json_object_agg(list($^[$i1, $i2]$<)$!, [$T1, $T2]) AS JSONB)

# Tests and changes of jsonb
operator @>(jsonb, jsonb) -> bool = tusk_jsonb_contains($1, $2)
operator <@(jsonb, jsonb) -> bool = tusk_jsonb_contains($2, $1)
operator ?(jsonb, text) -> bool = tusk_jsonb_exists($1, $2)
operator ?|(jsonb, text[]) -> bool = tusk_jsonb_exists_any($1, $2)
operator ?&(jsonb, text[]) -> bool = tusk_jsonb_exists_all($1, $2)
operator ||(jsonb, jsonb) -> jsonb = tusk_jsonb_concat($1, $2)
operator -(jsonb, text) -> jsonb = tusk_jsonb_delete_keys($1, $2)
operator -(jsonb, text[]) -> jsonb = tusk_jsonb_delete_keys($1, $2)
operator -(jsonb, int4) -> jsonb = tusk_jsonb_delete_element($1, $2)
operator #-(jsonb, text[]) -> jsonb = tusk_jsonb_delete_path($1, $2)
function jsonb_contains(jsonb, jsonb) -> bool = tusk_jsonb_contains($1, $2)
function jsonb_contained(jsonb, jsonb) -> bool = tusk_jsonb_contains($2, $1)
function jsonb_exists(jsonb, text) -> bool = tusk_jsonb_exists($1, $2)
function jsonb_exists_any jsonb_exists_all(jsonb, text[]) -> bool = tusk_$op($1, $2)
function jsonb_concat(jsonb, jsonb) -> jsonb = tusk_jsonb_concat($1, $2)
function jsonb_delete(jsonb, text) -> jsonb = tusk_jsonb_delete_keys($1, $2)
function jsonb_delete(jsonb, int4) -> jsonb = tusk_jsonb_delete_element($1, $2)
function jsonb_delete_path(jsonb, text[]) -> jsonb = tusk_jsonb_delete_path($1, $2)
function jsonb_set(jsonb_in jsonb, path text[], replacement jsonb, create_if_missing bool default true) -> jsonb =
  tusk_jsonb_set($1, $2, $3, $4)
function jsonb_set_lax(jsonb_in jsonb, path text[], replacement jsonb, create_if_missing bool default true,
  null_value_treatment text default 'use_json_null') -> jsonb = tusk_jsonb_set_lax($1, $2, $3, $4, $5)
function jsonb_insert(jsonb_in jsonb, path text[], replacement jsonb, insert_after bool default false) -> jsonb =
  tusk_jsonb_insert($1, $2, $3, $4)
function jsonb_pretty(jsonb) -> text = tusk_jsonb_pretty($1)

# Calls with VARIADIC before an array
function tusk_variadic_json_extract_path(json, text[]) -> json = tusk_json_extract_path($1, $2)
function tusk_variadic_json_extract_path_text(json, text[]) -> text = tusk_json_extract_path_text($1, $2)
function tusk_variadic_jsonb_extract_path(jsonb, text[]) -> jsonb = tusk_jsonb_extract_path($1, $2)
function tusk_variadic_jsonb_extract_path_text(jsonb, text[]) -> text = tusk_jsonb_extract_path_text($1, $2)
function tusk_variadic_json_build_array(anyarray) -> json = tusk_json_build_array(tusk_input($i1, 'text[]'), [rtrim($T1, '[]')])
function tusk_variadic_json_build_object(anyarray) -> json = tusk_json_build_object(tusk_input($i1, 'text[]'), [rtrim($T1, '[]')])
function tusk_variadic_jsonb_build_array(anyarray) -> jsonb =
  CAST(tusk_json_build_array(tusk_input($i1, 'text[]'), [rtrim($T1, '[]')]) AS JSONB)
function tusk_variadic_jsonb_build_object(anyarray) -> jsonb =
  CAST(tusk_json_build_object(tusk_input($i1, 'text[]'), [rtrim($T1, '[]')]) AS JSONB)

# There is no type jsonpath. These take text in its place, so that they are refused by name.
operator @? @@(jsonb, text) -> bool = unsupported
function jsonb_path_exists jsonb_path_exists_tz jsonb_path_match jsonb_path_match_tz(target jsonb, path text,
  vars jsonb default NULL, silent bool default false) -> bool = unsupported
function jsonb_path_query jsonb_path_query_tz jsonb_path_query_array jsonb_path_query_array_tz jsonb_path_query_first
  jsonb_path_query_first_tz(target jsonb, path text, vars jsonb default NULL, silent bool default false) -> jsonb = unsupported

# PostgreSQL needs an explicit cast. Scripts for the releases repair dead letters with SET data = replace(data, ...).
cast assignment(text) -> json = tusk_input($1, 'json')
