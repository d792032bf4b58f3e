// Compares, filters, summarizes and copies the values of a result, which are text as the server wrote it, or null.
// Numbers are never rounded to doubles on the way, since a bigint or a numeric has more digits.

const order = (a, b) => (a < b ? -1 : a > b ? 1 : 0);

export const isTime = (type) => /^(date|timestamp[^[]*)$/.test(type);

// Milliseconds since 1970 of a date or timestamp in ISO style, or null. A time without an offset is placed as if it were in UTC.
export function instant(text) {
  const parts = /^(\d{4}-\d\d-\d\d)(?: (\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(?:([+-]\d\d)(:\d\d)?(?::(\d\d))?)?)?$/.exec(text ?? '');
  if (!parts) return null;
  const [, day, clock = '00:00', hours = '+00', minutes = ':00', rest = '00'] = parts;
  const ms = Date.parse(`${day}T${clock}${hours}${minutes}`) - Number(hours[0] + rest) * 1000;
  return Number.isNaN(ms) ? null : ms;
}

// Returns numbers as whole `units` of 10 to the power of -`scale`, or null if one has an exponent or is not finite.
function decimals(texts) {
  const parts = texts.map((text) => /^(-?\d+)(?:\.(\d+))?$/.exec(text));
  if (parts.includes(null)) return null;
  const scale = Math.max(...parts.map(([, , fraction = '']) => fraction.length));
  return { scale, units: parts.map(([, whole, fraction = '']) => BigInt(whole + fraction.padEnd(scale, '0'))) };
}

function decimalText(units, scale) {
  const digits = String(units < 0n ? -units : units).padStart(scale + 1, '0');
  return (units < 0n ? '-' : '') + (scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`);
}

// As in PostgreSQL, NaN is the largest number.
function compareNumbers(a, b) {
  const x = Number(a), y = Number(b);
  if (Number.isNaN(x) || Number.isNaN(y)) return order(Number.isNaN(x), Number.isNaN(y));
  return a === b ? 0 : order(x, y) || order(...decimals([a, b])?.units ?? []);
}

function compareTimes(a, b) {
  const place = (text) => instant(text) ?? (/^-|BC$/.test(text) ? -Infinity : Infinity);
  const fraction = (text) => Number(/\.\d+/.exec(text)?.[0] ?? 0);
  return order(place(a), place(b)) || (instant(a) === null ? order(a, b) : order(fraction(a), fraction(b)));
}

// The seconds of an interval in PostgreSQL's own style, which takes a month as 30 days.
function seconds(text) {
  const days = [...text.matchAll(/(-?\d+) (year|mon|day)/g)].reduce((sum, [, number, unit]) => sum + number * { year: 360, mon: 30, day: 1 }[unit], 0);
  const [, sign, hours = 0, minutes = 0, rest = 0] = /(-?)(\d+):(\d+):([\d.]+)/.exec(text) ?? [];
  return days * 86_400 + (sign ? -1 : 1) * (hours * 3600 + minutes * 60 + Number(rest));
}

// Returns a function that compares two values of the column, neither of which is null.
export function comparatorOf({ type, is_number: isNumber }) {
  if (isNumber) return compareNumbers;
  if (/^interval[^[]*$/.test(type)) return (a, b) => order(seconds(a), seconds(b)) || order(a, b);
  return isTime(type) ? compareTimes : order;
}

const kSigns = { '=': [0], '\u2260': [-1, 1], '<': [-1], '\u2264': [-1, 0], '>': [1], '\u2265': [0, 1] };
export const kConditions = ['contains', ...Object.keys(kSigns), 'is NULL', 'is not NULL'];

// Returns a test of a column's values. Nothing passes a comparison with text that is not of the column's kind.
export function filterOf(column, condition, text) {
  if (condition.startsWith('is')) return (value) => (value === null) === (condition === 'is NULL');
  if (condition === 'contains') return (value) => value !== null && value.toLowerCase().includes(text.toLowerCase());
  const compare = comparatorOf(column);
  const isValid = !expectedForm(column, condition, text);
  // A time without an offset means the clock of the session, in which the values are written.
  const withoutOffset = (time) => time.replace(/(?<=:\d\d(\.\d+)?)[+-][\d:]+$/, '');
  const compared = isTime(column.type) && withoutOffset(text) === text ? withoutOffset : (value) => value;
  return (value) => isValid && value !== null && kSigns[condition].includes(compare(compared(value), text));
}

// Returns what to write instead, if the column cannot be compared with the text.
export function expectedForm(column, condition, text) {
  if (!(condition in kSigns)) return null;
  if (column.is_number) return text === 'NaN' || (text.trim() !== '' && !Number.isNaN(Number(text))) ? null : 'a number, such as 2.5';
  return isTime(column.type) && instant(text) === null ? 'a date or time, such as 2026-01-31 or 2026-01-31 14:30' : null;
}

// The mean is rounded to four more decimals than the values have.
function sumAndMean({ type }, values) {
  const exact = !/^(real|double)/.test(type) && decimals(values);
  if (!exact) {
    const sum = values.reduce((total, value) => total + Number(value), 0);
    return { sum: String(sum), mean: String(sum / values.length) };
  }
  const sum = exact.units.reduce((total, units) => total + units), size = BigInt(values.length);
  const mean = (sum * 20_000n + (sum < 0n ? -size : size)) / (2n * size);
  return { sum: decimalText(sum, exact.scale), mean: decimalText(mean, exact.scale + 4).replace(/\.?0+$/, '') };
}

// Returns {nulls, distinct, min, max, sum, mean}, without those that the values do not have.
export function summarize(column, all) {
  const compare = comparatorOf(column), values = all.filter((value) => value !== null);
  const sorted = [...new Set(values)].sort(compare);
  return {
    nulls: all.length - values.length, distinct: sorted.filter((value, at) => at === 0 || compare(sorted[at - 1], value) !== 0).length,
    min: sorted[0], max: sorted.at(-1), ...(column.is_number && values.length > 0 && sumAndMean(column, values)),
  };
}

// A value as a field of the tab-separated text that spreadsheets paste. As in a download, text never becomes a formula.
export function pastedField(value, isNumber) {
  if (value === null) return '';
  const text = !isNumber && /^(\s*[=+\-@]|[\t\r])/.test(value) ? `'${value}` : value;
  return text === '' || /["\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
