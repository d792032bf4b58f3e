# Arrays and uuid. The engine's functions are in engine/array_*.cc.

compare (anyarray, anyarray)
operator @>(anyarray, anyarray) -> bool = tusk_array_contains($1, $2)
operator <@(anyarray, anyarray) -> bool = tusk_array_contains($2, $1)
operator &&(anyarray, anyarray) -> bool = tusk_array_overlap($1, $2)
operator ||(anycompatiblearray, anycompatiblearray) -> anycompatiblearray = tusk_array_cat($1, $2)
operator ||(anycompatiblearray, anycompatible) -> anycompatiblearray = tusk_array_append($1, $2)
operator ||(anycompatible, anycompatiblearray) -> anycompatiblearray = tusk_array_prepend($2, $1)

function array_cat(anycompatiblearray, anycompatiblearray) -> anycompatiblearray = tusk_array_cat($1, $2)
function array_append(anycompatiblearray, anycompatible) -> anycompatiblearray = tusk_array_append($1, $2)
function array_prepend(anycompatible, anycompatiblearray) -> anycompatiblearray = tusk_array_prepend($2, $1)
function array_remove(anycompatiblearray, anycompatible) -> anycompatiblearray = tusk_array_remove($1, $2)
function array_replace(anycompatiblearray, anycompatible, anycompatible) -> anycompatiblearray = tusk_array_replace($1, $2, $3)
function array_fill(anyelement, int4[]) -> anyarray = tusk_array_fill($1, tusk_array_dimensions($2, 1))
function array_fill(anyelement, int4[], int4[]) -> anyarray =
  tusk_array_fill($1, tusk_array_dimensions($2, 1), tusk_array_dimensions($3, 1))
function trim_array(anyarray, int4) -> anyarray = tusk_array_trim($1, $2)

# The subscripts of int2vector and oidvector start at 0, and those of all other arrays at 1.
function cardinality(anyarray) -> int4 = tusk_cardinality($1)
function array_ndims(anyarray) -> int4 = tusk_array_ndims($1)
function array_length(anyarray, int4) -> int4 = tusk_array_length($1, $2)
function array_lower(anyarray, int4) -> int4 = (0 * tusk_array_length($1, $2) + tusk_first_subscript($T1))
function array_upper(anyarray, int4) -> int4 = (tusk_array_length($1, $2) - 1 + tusk_first_subscript($T1))
function array_dims(anyarray) -> text = tusk_array_dims($1, tusk_first_subscript($T1))
set generate_subscripts(anyarray, int4) -> int4 = tusk_array_subscripts($1, $2, tusk_first_subscript($T1), false)
set generate_subscripts(anyarray, int4, bool) -> int4 = tusk_array_subscripts($1, $2, tusk_first_subscript($T1), $3)

function array_position(anycompatiblearray, anycompatible) -> int4 =
  (tusk_array_position($1, $2, 1) - 1 + tusk_first_subscript($T1))
function array_position(anycompatiblearray, anycompatible, int4) -> int4 =
  (tusk_array_position($1, $2, $3 + (1 - tusk_first_subscript($T1))) - 1 + tusk_first_subscript($T1))
function array_positions(anycompatiblearray, anycompatible) -> int4[] = tusk_array_positions($1, $2)
function width_bucket(anycompatible, anycompatiblearray) -> int4 = tusk_array_bucket($2, $1)

function array_to_string(anyarray, text) -> text = tusk_array_to_string($n1, $T1, $2, NULL)
function array_to_string(anyarray, text, text) -> text = tusk_array_to_string($n1, $T1, $2, $3)
set unnest(anyarray) -> anyelement = tusk_array_elements($1)
aggregate array_agg(anynonarray) -> anyarray = array_agg($^$1$<)$!
aggregate array_agg(anyarray) -> anyarray = tusk_array_accumulate(array_agg($^$1$<)$!)

compare (uuid, uuid)
function uuid_send(uuid) -> bytea = tusk_send($1, $T1)
function gen_random_uuid() -> uuid = gen_random_uuid()
