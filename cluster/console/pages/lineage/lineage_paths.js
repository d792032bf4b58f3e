// Which paths mean the same data: a flow writes /logs/*, and an external table reads /logs.

const kWildcard = /[*?[{]/;

export function plainPath(written, user) {
  const path = written.replace(/^(h?dfs|webhdfs):\/\/[^/]*/, '').replace(/\/_SUCCESS$/, '').replace(/(?<=.)\/$/, '');
  return path.startsWith('/') || path.includes('://') || !user ? path : `/user/${user}/${path}`;
}

// Of a name with wildcards, only the text before the first one counts.
function mayBeSameName(a, b) {
  const begins = (pattern, other) => kWildcard.test(pattern) && other.startsWith(pattern.split(kWildcard)[0]);
  return a === b || begins(a, b) || begins(b, a);
}

// Returns the path's names up to the first one with a wildcard.
export const fixedPartOf = (path) => path.replace(/(^|\/)[^/]*[*?[{].*/s, '');

// Returns the pairs [inner, outer] in which the first path may lie in the second.
function nestedPaths(inners, outers) {
  if (inners.length === 0 || outers.length === 0) return [];
  const byDirectory = new Map();
  for (const outer of outers) {
    const directory = fixedPartOf(outer.name);
    if (!byDirectory.has(directory)) byDirectory.set(directory, []);
    byDirectory.get(directory).push(outer);
  }
  const pairs = [];
  for (const inner of inners) {
    const parts = inner.name.split('/'), fixed = `${fixedPartOf(inner.name)}/`;
    const fits = (part, at) => at >= parts.length || mayBeSameName(part, parts[at]);
    for (let end = fixed.indexOf('/'); end >= 0; end = fixed.indexOf('/', end + 1)) {
      for (const outer of byDirectory.get(fixed.slice(0, end)) ?? []) {
        if (outer !== inner && outer.name.split('/').every(fits)) pairs.push([inner, outer]);
      }
    }
  }
  return pairs;
}

// Returns the pairs of a written and a read node of which one may lie in the other.
export const overlappingPaths = (written, read) => [...nestedPaths(written, read), ...nestedPaths(read, written).map((pair) => pair.reverse())];
