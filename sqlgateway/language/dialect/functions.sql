-- The macros that defaults and checks may name if an earlier release has stored them. Those releases wrote pgc.NAME for each function
-- that is defined here, so none can be removed or changed. The analyzer calls one only for arguments that no signature in
-- sqlgateway/language/functions takes. A worker runs this file after pg_catalog.sql, and a job runs it alone.
--
-- Form: as in pg_catalog.sql, a statement begins in the first column with CREATE. An argument is put into the text as it is, so none is used twice where
-- it could be random() or a subquery of some size, unless there is no other way, and a lambda's names begin with k_, which no column's does.

CREATE SCHEMA IF NOT EXISTS pgc;

-- Numbers
CREATE MACRO pgc.div(a, b) AS trunc(CAST(a AS DOUBLE) / b)::BIGINT;
CREATE MACRO pgc.to_hex(number) AS lower(to_hex(number));
CREATE MACRO pgc.width_bucket(value, low, high, count) AS CASE
  WHEN value < least(low, high) THEN CASE WHEN low < high THEN 0 ELSE count + 1 END
  WHEN value >= greatest(low, high) THEN CASE WHEN low < high THEN count + 1 ELSE 0 END
  ELSE floor(abs(value - low)::DOUBLE * count / abs(high - low))::INTEGER + 1 END;
CREATE MACRO pgc.scale(number) AS length(split_part(CAST(number AS VARCHAR), '.', 2));
CREATE MACRO pgc.trim_scale(number) AS CAST(number AS DOUBLE);

CREATE MACRO pgc.sind(degrees) AS sin(radians(degrees));
CREATE MACRO pgc.cosd(degrees) AS cos(radians(degrees));
CREATE MACRO pgc.tand(degrees) AS tan(radians(degrees));
CREATE MACRO pgc.asind(ratio) AS degrees(asin(ratio));
CREATE MACRO pgc.acosd(ratio) AS degrees(acos(ratio));
CREATE MACRO pgc.atand(ratio) AS degrees(atan(ratio));
CREATE MACRO pgc.atan2d(y, x) AS degrees(atan2(y, x));

-- Types as functions: date(x) is x::date.
CREATE MACRO pgc.date(value) AS CAST(value AS DATE);
CREATE MACRO pgc.text(value) AS CAST(value AS VARCHAR);
CREATE MACRO pgc.bool(value) AS CAST(value AS BOOLEAN);
CREATE MACRO pgc.int2(value) AS CAST(value AS SMALLINT);
CREATE MACRO pgc.int4(value) AS CAST(value AS INTEGER);
CREATE MACRO pgc.int8(value) AS CAST(value AS BIGINT);
CREATE MACRO pgc.float4(value) AS CAST(value AS FLOAT);
CREATE MACRO pgc.float8(value) AS CAST(value AS DOUBLE);
CREATE MACRO pgc.timestamptz(value) AS CAST(value AS TIMESTAMP WITH TIME ZONE);

-- Text
CREATE MACRO pgc.interval_text(span) AS replace(CAST(span AS VARCHAR), 'month', 'mon');
CREATE MACRO pgc.initcap(words) AS coalesce(list_aggregate(list_transform(regexp_extract_all(words, '[\pL\pN]+|[^\pL\pN]+'),
  lambda k_word: upper(k_word[1]) || lower(k_word[2:])), 'string_agg', ''), words);
CREATE MACRO pgc.substring(words, start) AS system.main.substring(words, CASE WHEN start > 1 THEN start WHEN start <= 1 THEN 1 END),
  (words, start, count) AS system.main.substring(words, CASE WHEN start > 1 THEN start WHEN start <= 1 THEN 1 END,
    CASE WHEN count + least(start, 1) > 1 THEN count + least(start, 1) - 1 WHEN count IS NOT NULL THEN 0 END);
CREATE MACRO pgc.substr(words, start) AS system.main.substring(words, CASE WHEN start > 1 THEN start WHEN start <= 1 THEN 1 END),
  (words, start, count) AS system.main.substring(words, CASE WHEN start > 1 THEN start WHEN start <= 1 THEN 1 END,
    CASE WHEN count + least(start, 1) > 1 THEN count + least(start, 1) - 1 WHEN count IS NOT NULL THEN 0 END);
CREATE MACRO pgc.overlay(words, other, start) AS left(words, start - 1) || other || system.main.substring(words, start + length(other)),
  (words, other, start, count) AS left(words, start - 1) || other || system.main.substring(words, start + count);
CREATE MACRO pgc.octet_length(words) AS strlen(words);
CREATE MACRO pgc.lpad(words, count) AS system.main.lpad(words, CAST(count AS INTEGER), ' '), (words, count, fill) AS CASE WHEN fill = '' THEN left(words, greatest(count, 0)) ELSE system.main.lpad(words, CAST(count AS INTEGER), fill) END;
CREATE MACRO pgc.rpad(words, count) AS system.main.rpad(words, count, ' '), (words, count, fill) AS CASE WHEN fill = '' THEN left(words, greatest(count, 0)) ELSE system.main.rpad(words, CAST(count AS INTEGER), fill) END;
CREATE MACRO pgc.quote_literal(words) AS '''' || replace(CAST(words AS VARCHAR), '''', '''''') || '''';
CREATE MACRO pgc.quote_nullable(words) AS coalesce('''' || replace(CAST(words AS VARCHAR), '''', '''''') || '''', 'NULL');
CREATE MACRO pgc.encode(bytes, form) AS CASE form WHEN 'hex' THEN lower(hex(bytes)) WHEN 'base64' THEN to_base64(bytes)
  ELSE error('unrecognized encoding: "' || form || '"') END;
CREATE MACRO pgc.decode(words, form) AS CASE form WHEN 'hex' THEN unhex(words) WHEN 'base64' THEN from_base64(words)
  ELSE error('unrecognized encoding: "' || form || '"') END;
CREATE MACRO pgc.convert_from(bytes, form) AS system.main.decode(bytes);
CREATE MACRO pgc.convert_to(words, form) AS system.main.encode(words);
CREATE MACRO pgc.sha256(bytes) AS unhex(system.main.sha256(bytes));
CREATE MACRO pgc.regexp_like(words, pattern) AS regexp_matches(words, pattern, 's'), (words, pattern, flags) AS regexp_matches(words, pattern, flags || 's');
CREATE MACRO pgc.regexp_count(words, pattern) AS len(regexp_extract_all(words, pattern));
CREATE MACRO pgc.regexp_substr(words, pattern) AS nullif(regexp_extract(words, pattern), '');
CREATE MACRO pgc.regexp_instr(words, pattern) AS CASE WHEN regexp_matches(words, pattern, 's') THEN strpos(words, regexp_extract(words, pattern)) ELSE 0 END;

-- to_char(number, '9,990.00'): digits in front of the point, those that are always written, decimals, those always written, separators, a point, padding.
CREATE MACRO pgc.k_digits(value, least_digits, decimals, separators) AS
  CASE WHEN separators = 0 AND least_digits > 0 THEN system.main.lpad(format('{:.' || decimals || 'f}', CAST(round(abs(value), decimals) AS DOUBLE)),
         CAST(greatest(least_digits + CASE WHEN decimals > 0 THEN decimals + 1 ELSE 0 END, length(format('{:.' || decimals || 'f}', CAST(round(abs(value), decimals) AS DOUBLE)))) AS INTEGER), '0')
       WHEN least_digits = 0 AND decimals > 0 AND CAST(round(abs(value), decimals) AS DOUBLE) < 1 THEN format('{:.' || decimals || 'f}', CAST(round(abs(value), decimals) AS DOUBLE))[2:]
       ELSE format('{:,.' || decimals || 'f}', CAST(round(abs(value), decimals) AS DOUBLE)) END;
CREATE MACRO pgc.number_to_char(value, digits, least_digits, decimals, least_decimals, separators, point, fill) AS
  CASE WHEN CAST(round(abs(value), decimals) AS DOUBLE) >= power(10, digits) THEN repeat('#', digits + separators) || CASE WHEN point THEN '.' || repeat('#', decimals) ELSE '' END
       WHEN fill THEN system.main.lpad(CASE WHEN value < 0 THEN '-' ELSE ' ' END ||
         CASE WHEN separators = 0 THEN replace(pgc.k_digits(value, least_digits, decimals, separators), ',', '') ELSE pgc.k_digits(value, least_digits, decimals, separators) END,
         1 + digits + separators + CASE WHEN point THEN 1 + decimals ELSE 0 END, ' ')
       ELSE CASE WHEN value < 0 THEN '-' ELSE '' END || regexp_replace(
         CASE WHEN separators = 0 THEN replace(pgc.k_digits(value, least_digits, decimals, separators), ',', '') ELSE pgc.k_digits(value, least_digits, decimals, separators) END,
         CASE WHEN decimals > least_decimals THEN '0{0,' || (decimals - least_decimals) || '}$' ELSE '$' END, '') END;

CREATE MACRO pgc.to_number(words, form) AS CAST(regexp_replace(words, '[^-+0-9.]', '', 'g') AS DOUBLE);

-- Dates and times
CREATE MACRO pgc.make_interval(years := 0, months := 0, weeks := 0, days := 0, hours := 0, mins := 0, secs := 0) AS
  to_months(CAST(years * 12 + months AS INTEGER)) + to_days(CAST(weeks * 7 + days AS INTEGER)) + to_microseconds(CAST((hours * 3600 + mins * 60 + secs) * 1000000 AS BIGINT));
CREATE MACRO pgc.date_bin(stride, moment, origin) AS time_bucket(CAST(stride AS INTERVAL), moment, origin);
CREATE MACRO pgc.clock_timestamp() AS now();
CREATE MACRO pgc.statement_timestamp() AS now();
CREATE MACRO pgc.transaction_timestamp() AS now();
CREATE MACRO pgc.justify_days(span) AS to_months(CAST(date_part('year', span) * 12 + date_part('month', span) + date_part('day', span) // 30 AS INTEGER))
  + to_days(CAST(date_part('day', span) % 30 AS INTEGER)) + (span - to_months(CAST(date_part('year', span) * 12 + date_part('month', span) AS INTEGER)) - to_days(CAST(date_part('day', span) AS INTEGER)));
CREATE MACRO pgc.justify_hours(span) AS span - to_hours(date_part('hour', span) // 24 * 24) + to_days(CAST(date_part('hour', span) // 24 AS INTEGER));
CREATE MACRO pgc.overlaps(start_a, end_a, start_b, end_b) AS
  least(start_a, end_a) < greatest(start_b, end_b) AND least(start_b, end_b) < greatest(start_a, end_a);

-- Arrays. PostgreSQL's are as long as NULL when they are empty.
CREATE MACRO pgc.array_length(list, dimension) AS CASE dimension WHEN 1 THEN nullif(len(list), 0) WHEN 2 THEN nullif(len(CAST(list[1] AS JSON[])), 0) END;
CREATE MACRO pgc.cardinality(list) AS CAST(len(list) AS INTEGER);
CREATE MACRO pgc.array_upper(list, dimension) AS CASE dimension WHEN 1 THEN nullif(len(list), 0) END;
CREATE MACRO pgc.array_lower(list, dimension) AS CASE WHEN dimension = 1 AND len(list) > 0 THEN 1 END;
CREATE MACRO pgc.array_ndims(list) AS CASE WHEN len(list) > 0 THEN len(regexp_extract(typeof(list), '(\[\])+$')) // 2 END;
CREATE MACRO pgc.array_dims(list) AS '[1:' || nullif(len(list), 0) || ']';
CREATE MACRO pgc.array_remove(list, element) AS list_filter(list, lambda k_x: k_x IS DISTINCT FROM element);
CREATE MACRO pgc.array_replace(list, element, other) AS list_transform(list, lambda k_x: CASE WHEN k_x IS NOT DISTINCT FROM element THEN other ELSE k_x END);
CREATE MACRO pgc.array_positions(list, element) AS list_filter(generate_series(1, len(list)), lambda k_i: list[k_i] IS NOT DISTINCT FROM element);
CREATE MACRO pgc.array_fill(element, lengths) AS list_transform(generate_series(1, lengths[1]), lambda k_i: element);
CREATE MACRO pgc.trim_array(list, count) AS list[:len(list) - count];
CREATE MACRO pgc.array_to_string(list, separator) AS coalesce(system.main.array_to_string(list, separator), CASE WHEN list IS NOT NULL THEN '' END),
  (list, separator, missing) AS system.main.array_to_string(list_transform(list, lambda k_x: coalesce(CAST(k_x AS VARCHAR), missing)), separator);
CREATE MACRO pgc.array_text(list) AS '{' || system.main.array_to_string(list_transform(list, lambda k_x: CASE WHEN k_x IS NULL THEN 'NULL'
  WHEN regexp_matches(CAST(k_x AS VARCHAR), '^$|^(?i:null)$|[{},"\\\s]') THEN '"' || replace(replace(CAST(k_x AS VARCHAR), '\', '\\'), '"', '\"') || '"'
  ELSE CAST(k_x AS VARCHAR) END), ',') || '}';
CREATE MACRO pgc.string_to_array(words, separator) AS CASE WHEN words = '' THEN [] WHEN separator IS NULL THEN string_split(words, '') ELSE string_split(words, separator) END,
  (words, separator, missing) AS list_transform(string_split(words, separator), lambda k_word: nullif(k_word, missing));

CREATE MACRO pgc.pg_typeof(value) AS regexp_replace(CASE regexp_replace(typeof(value), '\[.*|[(].*', '')
  WHEN 'VARCHAR' THEN 'text' WHEN 'DECIMAL' THEN 'numeric' WHEN 'DOUBLE' THEN 'double precision' WHEN 'FLOAT' THEN 'real' WHEN 'BLOB' THEN 'bytea'
  WHEN 'TIMESTAMP' THEN 'timestamp without time zone' WHEN 'TIME' THEN 'time without time zone' WHEN 'HUGEINT' THEN 'numeric' WHEN 'STRUCT' THEN 'record'
  WHEN 'UINTEGER' THEN 'oid' WHEN '"NULL"' THEN 'unknown' ELSE lower(regexp_replace(typeof(value), '\[.*|[(].*', '')) END || CASE WHEN ends_with(typeof(value), ']') THEN '[]' ELSE '' END, '^$', 'unknown');

-- JSON
CREATE MACRO pgc.json_path(keys) AS '$' || array_to_string(list_transform(keys, lambda k_key:
  CASE WHEN regexp_full_match(k_key, '[0-9]+') THEN '[' || k_key || ']' WHEN regexp_full_match(k_key, '-[0-9]+') THEN '[#' || k_key || ']' ELSE '."' || k_key || '"' END), '');
CREATE MACRO pgc.json_typeof(document) AS CASE json_type(document) WHEN 'ARRAY' THEN 'array' WHEN 'OBJECT' THEN 'object' WHEN 'VARCHAR' THEN 'string'
  WHEN 'BOOLEAN' THEN 'boolean' WHEN 'NULL' THEN 'null' ELSE CASE WHEN document IS NOT NULL THEN 'number' END END;
CREATE MACRO pgc.jsonb_typeof(document) AS pgc.json_typeof(document);
CREATE MACRO pgc.k_member(document, key) AS CAST(to_json(key) AS VARCHAR) || ':' || CAST(json_extract(document, '$."' || replace(key, '"', '\"') || '"') AS VARCHAR);
CREATE MACRO pgc.jsonb_concat(a, b) AS CASE WHEN json_type(a) = 'OBJECT' AND json_type(b) = 'OBJECT' THEN
    CAST('{' || array_to_string(list_concat(list_transform(list_filter(json_keys(a), lambda k_key: NOT list_contains(json_keys(b), k_key)), lambda k_key: pgc.k_member(a, k_key)),
                                            list_transform(json_keys(b), lambda k_key: pgc.k_member(b, k_key))), ',') || '}' AS JSON)
  ELSE to_json(list_concat(CASE json_type(a) WHEN 'ARRAY' THEN json_extract(a, '$[*]') ELSE [CAST(a AS JSON)] END,
                           CASE json_type(b) WHEN 'ARRAY' THEN json_extract(b, '$[*]') ELSE [CAST(b AS JSON)] END)) END;
CREATE MACRO pgc.jsonb_without(document, removed) AS CASE json_type(document) WHEN 'OBJECT' THEN
    CAST('{' || array_to_string(list_transform(list_filter(json_keys(document), lambda k_key: NOT list_contains(removed, k_key)), lambda k_key: pgc.k_member(document, k_key)), ',') || '}' AS JSON)
  ELSE to_json(list_filter(json_extract(document, '$[*]'), lambda k_element: NOT list_contains(removed, k_element ->> '$'))) END;
CREATE MACRO pgc.jsonb_put(document, key, value) AS pgc.jsonb_concat(document, json_object(key, CAST(value AS JSON)));
CREATE MACRO pgc.jsonb_exists(document, key) AS list_contains(json_keys(document), key);
