# The character types and bytea (PostgreSQL's manual, 8.3, 8.4, 9.4, 9.5 and 9.7).
#
# A bpchar argument has either of the forms in analyzer/padding.h, so $t1 is needed where its padding counts, and $u1 where it does
# not. Earlier releases and other writers of a table may have stored the padding of char(n).

stored (bpchar) = tusk_bpchar($1)

# Casts
cast implicit(text) -> varchar = $1
cast implicit(text) -> bpchar = CAST($1 AS $R)
cast implicit(text) -> name = tusk_name($1)
cast assignment(text) -> char = tusk_char($1)
cast implicit(varchar) -> text = $1
cast implicit(varchar) -> bpchar = CAST($1 AS $R)
cast implicit(varchar) -> name = tusk_name($1)
cast assignment(varchar) -> char = tusk_char($1)
cast implicit(bpchar) -> text = $u1
cast implicit(bpchar) -> varchar = $u1
cast implicit(bpchar) -> name = tusk_bpchar(tusk_name($1))
cast assignment(bpchar) -> char = tusk_char($t1)
cast implicit(name) -> text = $1
cast assignment(name) -> varchar = $1
cast assignment(name) -> bpchar = CAST($1 AS $R)
cast implicit(char) -> text = tusk_char_text($1)
cast assignment(char) -> varchar = tusk_char_text($1)
cast assignment(char) -> bpchar = CAST(tusk_char_text($1) AS $R)
cast explicit(char) -> int4 = tusk_char_code($1)
cast explicit(int4) -> char = tusk_char_of_code($1)
cast assignment(bool) -> text = CAST($1 AS VARCHAR)
cast assignment(bool) -> varchar = CAST($1 AS VARCHAR)
cast assignment(bool) -> bpchar = CAST(CAST($1 AS VARCHAR) AS $R)

# Comparisons
compare (text, text)
compare (bpchar, bpchar)
compare (name, name)
compare (name, text)
compare (text, name)
compare (char, char)
compare (bytea, bytea)
operator ~<~(text, text) -> bool = $1 < $2
operator ~<=~(text, text) -> bool = $1 <= $2
operator ~>=~(text, text) -> bool = $1 >= $2
operator ~>~(text, text) -> bool = $1 > $2
operator ^@(text, text) -> bool = starts_with($1, $2)
function starts_with(text, text) -> bool = starts_with($1, $2)

# Concatenation. The operator casts its other operand to text, which for a boolean differs from its output function.
operator ||(text, text) -> text = $1 || $2
operator ||(text, anynonarray) -> text = $1 || $t2
operator ||(anynonarray, text) -> text = $t1 || $2
operator ||(text, bool) -> text = $1 || CAST($2 AS VARCHAR)
operator ||(bool, text) -> text = CAST($1 AS VARCHAR) || $2
operator ||(bytea, bytea) -> bytea = $1 || $2
function textcat(text, text) -> text = $1 || $2
function concat(variadic any) -> text = concat($t*)
function concat_ws(text, variadic any) -> text = concat_ws($1, $t*)
function format(text) -> text = tusk_format($1, [])
function format(text, variadic any) -> text = tusk_format($1, [$t*])
aggregate string_agg(text, text) -> text = tusk_string_agg($^$1, coalesce($2, '')$<)$!
aggregate string_agg(bytea, bytea) -> bytea = tusk_string_agg($^$1, coalesce($2, CAST('' AS BLOB))$<)$!

# Lengths and positions
function length char_length character_length(text) -> int4 = CAST(length($1) AS INTEGER)
function length char_length character_length(bpchar) -> int4 = CAST(length($u1) AS INTEGER)
function length octet_length(bytea) -> int4 = CAST(octet_length($1) AS INTEGER)
function length(bytea, name) -> int4 = CAST(length(tusk_convert_from($1, $2)) AS INTEGER)
function octet_length(text) -> int4 = CAST(strlen($1) AS INTEGER)
function octet_length(bpchar) -> int4 = CAST(strlen($t1) AS INTEGER)
function bit_length(text) -> int4 = CAST(bit_length($1) AS INTEGER)
function bit_length(bytea) -> int4 = CAST(octet_length($1) * 8 AS INTEGER)
function position strpos(text, text) -> int4 = CAST(strpos($1, $2) AS INTEGER)
function position(bytea, bytea) -> int4 = tusk_position($1, $2)

# Parts
function substring substr(text, int4) -> text = tusk_substring($1, $2)
function substring substr(text, int4, int4) -> text = tusk_substring($1, $2, $3)
function substring substr(bytea, int4) -> bytea = tusk_substring($1, $2)
function substring substr(bytea, int4, int4) -> bytea = tusk_substring($1, $2, $3)
function left right(text, int4) -> text = $op($1, $2)
function overlay(text, text, int4) -> text = tusk_overlay($*)
function overlay(text, text, int4, int4) -> text = tusk_overlay($*)
function overlay(bytea, bytea, int4) -> bytea = tusk_overlay($*)
function overlay(bytea, bytea, int4, int4) -> bytea = tusk_overlay($*)
function btrim ltrim rtrim(text) -> text = tusk_$op($1, ' ')
function btrim ltrim rtrim(text, text) -> text = tusk_$op($1, $2)
function btrim ltrim rtrim(bytea, bytea) -> bytea = tusk_$op($1, $2)
function split_part(text, text, int4) -> text = tusk_split_part($*)
function string_to_array(text, text) -> text[] = tusk_string_to_array($1, $2, NULL)
function string_to_array(text, text, text) -> text[] = tusk_string_to_array($*)
set string_to_table(text, text) -> text = tusk_string_to_array($1, $2, NULL)
set string_to_table(text, text, text) -> text = tusk_string_to_array($*)

# Changed copies
function lower(text) -> text = lower($1)
function upper initcap reverse unistr(text) -> text = tusk_$op($1)
function lpad rpad(text, int4) -> text = tusk_$op($1, $2, ' ')
function lpad rpad(text, int4, text) -> text = tusk_$op($*)
function repeat(text, int4) -> text = tusk_repeat($1, $2)
function replace translate(text, text, text) -> text = $op($*)
function normalize(text, text default 'NFC') -> text = nfc_normalize(tusk_for_normal_form($1, $2))
function is_normalized(text, text default 'NFC') -> bool = nfc_normalize(tusk_for_normal_form($1, $2)) = $1
function to_ascii(text) -> text = unsupported
function to_ascii(text, name) -> text = unsupported
function to_ascii(text, int4) -> text = unsupported

# Quoting
function quote_ident quote_literal(text) -> text = tusk_$op($1)
function quote_literal(anyelement) -> text = tusk_quote_literal($t1)
function quote_literal(bool) -> text = tusk_quote_literal(CAST($1 AS VARCHAR))
function quote_nullable(text) -> text = coalesce(tusk_quote_literal($1), 'NULL')
function quote_nullable(anyelement) -> text = coalesce(tusk_quote_literal($t1), 'NULL')
function quote_nullable(bool) -> text = coalesce(tusk_quote_literal(CAST($1 AS VARCHAR)), 'NULL')
function parse_ident(str text, strict bool default true) -> text[] = tusk_parse_ident($1, $2)

# Characters, bytes and encodings
function ascii(text) -> int4 = ascii($1)
function chr(int4) -> text = tusk_chr($1)
function to_hex(int4) -> text = tusk_to_hex($1)
function to_hex(int8) -> text = tusk_to_hex($1)
function encode(bytea, text) -> text = tusk_encode($1, $2)
function decode(text, text) -> bytea = tusk_decode($1, $2)
function convert(bytea, name, name) -> bytea = tusk_convert($*)
function convert_from(bytea, name) -> text = tusk_convert_from($1, $2)
function convert_to(text, name) -> bytea = tusk_convert(encode($1), 'UTF8', $2)
function hashtext(text) -> int4 = tusk_hashtext($1)
function md5(text) -> text = md5($1)
function md5(bytea) -> text = md5($1)
function sha224(bytea) -> bytea = tusk_sha2($1, 224)
function sha256(bytea) -> bytea = tusk_sha2($1, 256)
function sha384(bytea) -> bytea = tusk_sha2($1, 384)
function sha512(bytea) -> bytea = tusk_sha2($1, 512)
function get_byte(bytea, int4) -> int4 = tusk_get_byte($1, $2)
function get_bit(bytea, int8) -> int4 = tusk_get_bit($1, $2)
function set_byte(bytea, int4, int4) -> bytea = tusk_set_byte($*)
function set_bit(bytea, int8, int4) -> bytea = tusk_set_bit($*)
function bit_count(bytea) -> int8 = tusk_bit_count($1)

# LIKE and SIMILAR TO
operator ~~(text, text) -> bool = tusk_like($1, $2)
operator ~~(name, text) -> bool = tusk_like($1, $2)
operator ~~(bpchar, text) -> bool = tusk_like($t1, $2)
operator ~~(bytea, bytea) -> bool = tusk_like($1, $2)
operator !~~(text, text) -> bool = NOT tusk_like($1, $2)
operator !~~(name, text) -> bool = NOT tusk_like($1, $2)
operator !~~(bpchar, text) -> bool = NOT tusk_like($t1, $2)
operator !~~(bytea, bytea) -> bool = NOT tusk_like($1, $2)
operator ~~*(text, text) -> bool = tusk_ilike($1, $2)
operator ~~*(name, text) -> bool = tusk_ilike($1, $2)
operator ~~*(bpchar, text) -> bool = tusk_ilike($t1, $2)
operator !~~*(text, text) -> bool = NOT tusk_ilike($1, $2)
operator !~~*(name, text) -> bool = NOT tusk_ilike($1, $2)
operator !~~*(bpchar, text) -> bool = NOT tusk_ilike($t1, $2)
function like_escape(text, text) -> text = tusk_like_escape($1, $2)
function like_escape(bytea, bytea) -> bytea = tusk_like_escape($1, $2)
function similar_to_escape(text) -> text = tusk_similar_to_escape($1, '\')
function similar_to_escape(text, text) -> text = tusk_similar_to_escape($1, $2)
function similar_escape(text, text) -> text = tusk_similar_to_escape($1, coalesce($2, '\'))
function substring(text, text, text) -> text = tusk_regexp_substring($1, tusk_similar_to_escape($2, $3))

# Regular expressions
operator ~(text, text) -> bool = tusk_regexp_like($1, $2, '')
operator ~(name, text) -> bool = tusk_regexp_like($1, $2, '')
operator ~(bpchar, text) -> bool = tusk_regexp_like($t1, $2, '')
operator !~(text, text) -> bool = NOT tusk_regexp_like($1, $2, '')
operator !~(name, text) -> bool = NOT tusk_regexp_like($1, $2, '')
operator !~(bpchar, text) -> bool = NOT tusk_regexp_like($t1, $2, '')
operator ~*(text, text) -> bool = tusk_regexp_like($1, $2, 'i')
operator ~*(name, text) -> bool = tusk_regexp_like($1, $2, 'i')
operator ~*(bpchar, text) -> bool = tusk_regexp_like($t1, $2, 'i')
operator !~*(text, text) -> bool = NOT tusk_regexp_like($1, $2, 'i')
operator !~*(name, text) -> bool = NOT tusk_regexp_like($1, $2, 'i')
operator !~*(bpchar, text) -> bool = NOT tusk_regexp_like($t1, $2, 'i')
function substring(text, text) -> text = tusk_regexp_substring($1, $2)
function regexp_like(text, text, text default '') -> bool = tusk_regexp_like($1, $2, $3)
function regexp_count(text, text, int4 default 1, text default '') -> int4 = tusk_regexp_count($1, $2, $3, $4)
function regexp_instr(text, text, int4 default 1, int4 default 1, int4 default 0, text default '', int4 default 0) -> int4 =
  tusk_regexp_instr($1, $2, $3, $4, $5, $6, $7)
function regexp_substr(text, text, int4 default 1, int4 default 1, text default '', int4 default 0) -> text =
  tusk_regexp_substr($1, $2, $3, $4, $5, $6)
function regexp_replace(text, text, text, text default '') -> text = tusk_regexp_replace($1, $2, $3, $4)
function regexp_replace(text, text, text, int4) -> text = tusk_regexp_replace_nth($1, $2, $3, $4, 1, '')
function regexp_replace(text, text, text, int4, int4, text default '') -> text = tusk_regexp_replace_nth($1, $2, $3, $4, $5, $6)
function regexp_match(text, text, text default '') -> text[] = tusk_regexp_match($1, $2, $3)
set regexp_matches(text, text, text default '') -> text[] = tusk_regexp_matches($1, $2, $3)
function regexp_split_to_array(text, text, text default '') -> text[] = tusk_regexp_split($1, $2, $3)
set regexp_split_to_table(text, text, text default '') -> text = tusk_regexp_split($1, $2, $3)

# Calls with VARIADIC before an array
function tusk_variadic_concat(anyarray) -> text = tusk_array_to_string($n1, $T1, '', NULL)
function tusk_variadic_concat_ws(text, anyarray) -> text = tusk_array_to_string($n2, $T2, $1, NULL)
function tusk_variadic_format(text, anyarray) -> text = tusk_format($1, tusk_input(coalesce($t2, '{}'), 'text[]'))

# There is no full-text search.
function to_tsvector json_to_tsvector jsonb_to_tsvector tsquery to_tsquery plainto_tsquery phraseto_tsquery websearch_to_tsquery
  ts_headline ts_rank ts_rank_cd setweight(variadic any) -> text = unsupported

# PostgreSQL lacks these forms, which earlier releases accepted.
aggregate string_agg(anynonarray, text) -> text = tusk_string_agg($^$t1, coalesce($2, '')$<)$!
aggregate string_agg(text) -> text = tusk_string_agg($^$1, ','$<)$!
function length(anyarray) -> int4 = CAST(len($1) AS INTEGER)
