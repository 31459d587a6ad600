/**
 * Suggests up to three addresses for an unknown one, nearest first: those that contain it or differ by a few letters.
 */
export function closeAddresses(typed: string, addresses: readonly string[]): string[] {
  return addresses
    .map((address) => ({ address, edits: address.includes(typed) ? 0 : editsBetween(typed, address) }))
    .filter(({ edits }) => edits <= mostEdits)
    .toSorted((a, b) => a.edits - b.edits)
    .slice(0, 3)
    .map(({ address }) => address);
}

const mostEdits = 3;

/** Levenshtein's distance: letters left out, added or replaced. */
function editsBetween(from: string, to: string): number {
  if (Math.abs(from.length - to.length) > mostEdits) return Infinity;
  let above = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (const [row, letter] of [...from].entries()) {
    const line = [row + 1];
    for (let column = 0; column < to.length; column += 1)
      line.push(Math.min(line[column]! + 1, above[column + 1]! + 1, above[column]! + Number(letter !== to[column])));
    above = line;
  }
  return above.at(-1)!;
}
