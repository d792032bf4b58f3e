// Places connected nodes in rows, so that data flows downwards (Sugiyama, Tagawa and Toda, 1981). Nothing here reads or draws.

export const kBox = { width: 216, height: 62 };
const kGap = { x: 16, y: 34 };
const kMargin = 4;

// Returns each node's row. An edge that would close a cycle does not count.
function rowsOf(nodes, inputsOf) {
  const rows = new Map();
  const visit = (node) => {
    if (!rows.has(node)) {
      rows.set(node, -1);
      rows.set(node, Math.max(-1, ...inputsOf(node).map(visit)) + 1);
    }
    return rows.get(node);
  };
  nodes.forEach(visit);
  // A source stands just above its first reader.
  for (const node of nodes.filter((one) => inputsOf(one).length === 0)) {
    const readers = [...node.outputs].filter((one) => rows.has(one));
    if (readers.length > 0) rows.set(node, Math.min(...readers.map((one) => rows.get(one))) - 1);
  }
  return rows;
}

const mean = (numbers) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length;

// Moves each place of a row as near to its neighbors in the row before as the others allow. `x` is its middle.
function align(row, side) {
  for (const place of row) place.wanted = place[side].length > 0 ? mean(place[side].map((one) => one.x)) : place.x;
  row.sort((a, b) => a.wanted - b.wanted);
  let end = -Infinity;
  for (const place of row) {
    place.x = Math.max(place.wanted, end + kGap.x + place.width / 2);
    end = place.x + place.width / 2;
  }
  const shift = mean(row.map((place) => place.x - place.wanted));
  for (const place of row) place.x -= shift;
}

// Returns { width, height, boxes, edges }. An edge has a place without a width in each row that it crosses.
export function layOut(nodes) {
  const drawn = new Set(nodes);
  const inputsOf = (node) => [...node.inputs].filter((input) => drawn.has(input));
  const rows = [];
  const addPlace = (row, node) => {
    const place = { node, row, x: 0, y: kMargin + row * (kBox.height + kGap.y), width: node ? kBox.width : 0, above: [], below: [] };
    (rows[row] ??= []).push(place);
    return place;
  };
  const boxes = new Map([...rowsOf(nodes, inputsOf)].map(([node, row]) => [node, addPlace(row, node)]));
  const edges = nodes.flatMap((to) => inputsOf(to).map((from) => {
    const [top, bottom] = [boxes.get(from), boxes.get(to)].sort((a, b) => a.row - b.row);
    const places = [top];
    for (let row = top.row + 1; row <= bottom.row; ++row) {
      const place = row === bottom.row ? bottom : addPlace(row);
      place.above.push(places.at(-1));
      places.at(-1).below.push(place);
      places.push(place);
    }
    return { from, to, places, isUpwards: top.node === to };
  }));
  rows.forEach((row) => align(row, 'above'));
  rows.filter(Boolean).reverse().forEach((row) => align(row, 'below'));
  rows.forEach((row) => align(row, 'above'));
  const places = rows.flat();
  const left = places.reduce((least, place) => Math.min(least, place.x - place.width / 2), Infinity);
  for (const place of places) place.x = Math.round(place.x - left + kMargin);
  const width = places.reduce((most, place) => Math.max(most, place.x + place.width / 2), 0) + kMargin;
  return { width, height: places.at(-1).y + kBox.height + kMargin, boxes: places.filter((place) => place.node), edges };
}
