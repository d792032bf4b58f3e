// Decides what can be written at a place in a script: keywords, functions, schemas, tables or columns.
import { kReserved, qualifiedName, quoteName } from './sql_names.js';

const kMaxSuggestions = 60;

export const kKeywords = `add all alter analyze and any as asc begin between by cascade case cast check column comment commit conflict constraint
  copy create cross current_date current_timestamp current_user default delete desc distinct do drop else end except exists explain false fetch
  filter first following foreign from full grant group having if ilike in index inner insert intersect interval into is join key last lateral left
  like limit matched materialized merge model natural not nothing null nulls offset on or order outer over owner partition preceding primary
  recursive references refresh rename replace reset returning revoke right rollback rows schema select sequence set show table temporary then to
  true truncate unbounded union unique update using vacuum values view when where window with`.split(/\s+/);

export const kHiveKeywords = `cluster database databases delimited describe directory distribute external fields inpath load location msck
  overwrite partitioned partitions repair rlike sort stored tables tblproperties terminated use`.split(/\s+/);

// The functions that are most often wanted. docs/reference/sql-functions.md has all of them.
export const kFunctions = `abs age array_agg array_length array_position array_to_string avg bool_and bool_or btrim cardinality ceil char_length
  coalesce concat concat_ws corr count cume_dist current_setting date_bin date_part date_trunc decode dense_rank encode exp extract first_value
  floor format gen_random_uuid generate_series greatest initcap json_agg json_build_object jsonb_agg jsonb_array_elements jsonb_array_length
  jsonb_build_object jsonb_each jsonb_object_keys jsonb_pretty jsonb_set jsonb_typeof lag last_value lead least length ln log lower lpad ltrim
  make_date make_interval make_timestamp max md5 min mod mode nextval now nth_value ntile nullif percent_rank percentile_cont percentile_disc
  pg_size_pretty pg_total_relation_size power random rank regexp_match regexp_matches regexp_replace regexp_split_to_array repeat
  reverse round row_number rpad rtrim sha256 sign split_part sqrt starts_with stddev stddev_pop string_agg string_to_array strpos substr
  substring sum to_char to_date to_json to_jsonb to_number to_timestamp translate trunc unnest upper var_pop variance width_bucket`.split(/\s+/);

const kBeforeTable = new Set(['from', 'join', 'into', 'update', 'table', 'view', 'copy', 'truncate', 'vacuum']);
const kEndsFrom = new Set(['where', 'group', 'order', 'select', 'on', 'set', 'limit', 'having', 'values', 'union', 'window']);
const kToken = new RegExp([
  String.raw`(?<skip>--.*|/\*[^]*?(?:\*/|$(?![^]))|[eE]'(?:[^'\\]|\\[^]|'')*'?|'[^']*'?|\$(?<tag>[a-zA-Z_]*)\$[^]*?(?:\$\k<tag>\$|$(?![^])))`,
  '"(?<quoted>(?:[^"\n]|"")*)"?', String.raw`(?<word>[\w\u0080-\uffff][\w$\u0080-\uffff]*)`, String.raw`\S`].join('|'), 'g');
const kHiveToken = /(?<skip>--.*|\/\*[^]*?(?:\*\/|$)|'(?:[^'\\]|\\[^])*'?|"(?:[^"\\]|\\[^])*"?)|`(?<quoted>[^`\n]*)`?|(?<word>\w+)|\S/g;

// The tokens of the statement around an offset. `name` is what an identifier means, and `word` is set unless it has quotes.
function statementAt(script, offset, isHive) {
  let tokens = [];
  for (const { 0: text, index: from, groups } of script.matchAll(isHive ? kHiveToken : kToken)) {
    if (text === ';' && from >= offset) break;
    const word = groups.word?.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
    if (text === ';') tokens = [];
    else tokens.push({ text, from, to: from + text.length, skip: groups.skip !== undefined, word, name: word ?? groups.quoted?.replaceAll('""', '"') });
  }
  return tokens;
}

// The tables that a statement names as {schema, name, alias}, and the indexes of the tokens after which a table stands.
function namedTables(tokens) {
  const tables = [], places = new Set();
  let inFrom = false;
  tokens.forEach((token, at) => {
    if (token.word === 'from') inFrom = true;
    if (kEndsFrom.has(token.word) || token.text === '(' || token.text === ')') inFrom = false;
    if (!kBeforeTable.has(token.word) && !(inFrom && token.text === ',')) return;
    places.add(at);
    const qualified = tokens[at + 2]?.text === '.';
    let next = at + (qualified ? 3 : 1);
    const name = tokens[next++]?.name;
    if (tokens[next]?.word === 'as') ++next;
    const alias = kReserved.has(tokens[next]?.word) || kEndsFrom.has(tokens[next]?.word) ? name : tokens[next]?.name ?? name;
    if (name !== undefined) tables.push({ schema: qualified ? tokens[at + 1].name : 'public', name, alias });
  });
  return { tables, places };
}

// Returns {from, to, list: [{text, label, detail}]}, or null inside a string or a comment.
// `catalog` has the asynchronous functions tables() and columns(table).
export async function suggest(script, offset, catalog, dialect) {
  const isHive = dialect === 'hive', quote = (name) => quoteName(name, dialect);
  const all = statementAt(script, offset, isHive);
  const typed = all.find((token) => token.from < offset && offset <= token.to && (token.skip || token.name !== undefined));
  if (typed?.skip || /^\d/.test(typed?.word)) return null;
  const from = typed?.from ?? offset;
  const prefix = script.slice(from, offset).replace(/^["`]|["`]$/g, '').replaceAll('""', '"').toLowerCase();
  const tokens = all.filter((token) => !token.skip);
  let last = tokens.findLastIndex((token) => token.to <= from);
  const qualifier = tokens[last]?.text === '.' ? tokens[last - 1]?.name : undefined;
  if (qualifier !== undefined) last -= 2;
  const { tables: named, places } = namedTables(tokens);

  const list = [];
  const offer = (label, text, detail) => {
    if (list.length < kMaxSuggestions && label.toLowerCase().startsWith(prefix) && !list.some((one) => one.text === text)) list.push({ label, text, detail });
  };
  const known = await catalog.tables();
  if (places.has(last)) {
    for (const table of known) {
      if (qualifier === table.schema || (qualifier === undefined && table.schema === 'public')) offer(table.name, quote(table.name), 'table');
    }
    if (qualifier === undefined) {
      for (const schema of new Set(known.map((table) => table.schema))) offer(schema, quote(schema), 'schema');
      for (const table of known) if (table.schema !== 'public') offer(table.name, qualifiedName(table, dialect), `table in ${table.schema}`);
    }
  } else {
    const exists = (table) => known.some(({ schema, name }) => schema === table.schema && name === table.name);
    const sources = named.filter((table) => (qualifier === undefined || table.alias === qualifier) && exists(table));
    for (const column of (await Promise.all(sources.map((table) => catalog.columns(table)))).flat()) offer(column.name, quote(column.name), column.type);
    if (qualifier === undefined) {
      const lowerCase = /^[a-z]/.test(typed?.text ?? '');
      for (const word of isHive ? [...kKeywords, ...kHiveKeywords] : kKeywords) offer(word, lowerCase ? word : word.toUpperCase(), 'keyword');
      if (!isHive) for (const name of kFunctions) offer(name, `${name}(`, 'function');
    }
  }
  // A name whose closing quote is still missing reaches to the end of the line, and what follows the cursor is not part of it.
  const unclosed = typed && /^"(?:[^"]|"")*$|^`[^`]*$/.test(typed.text);
  return { from, to: typed && !unclosed ? typed.to : offset, list };
}
