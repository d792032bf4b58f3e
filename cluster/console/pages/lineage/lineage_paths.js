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

// Returns the pairs of nodes of which one may lie in the other, in both orders.
export function overlappingPaths(nodes) {
  const byDirectory = new Map();
  const paths = nodes.map((node) => {
    const parts = node.name.split('/');
    const wildcard = parts.findIndex((part) => kWildcard.test(part));
    return { node, parts, fixed: wildcard < 0 ? parts : parts.slice(0, wildcard) };
  });
  for (const path of paths) {
    const directory = path.fixed.join('/');
    if (!byDirectory.has(directory)) byDirectory.set(directory, []);
    byDirectory.get(directory).push(path);
  }
  return paths.flatMap(({ node, parts, fixed }) => fixed.flatMap((_, at) => byDirectory.get(fixed.slice(0, at + 1).join('/')) ?? [])
    .filter((other) => other.node !== node && other.parts.every((part, at) => at >= parts.length || mayBeSameName(part, parts[at])))
    .flatMap((other) => [[node, other.node], [other.node, node]]));
}
