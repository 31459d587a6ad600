/**
 * A roster's cell may list several sections, as in "Team 1, Thursday" or "Lecture and Lab 2". A single section's name
 * can look just the same, so we store the cell as it came, and ask whether it lists a given name.
 */

/** A platform writes "and" in the instructor's language. */
const conjunction = '(?:and|und|et|y|e|en|och|og|ja|i|и|ve|[&+])';
const separator = `(?:, and | ?[,;|/，；、،] ?| ${conjunction} )`;

/** Stands in for the name that we look for. No cell holds one (details.ts). */
export const nameMark = '\n';

/** Finds the mark as a whole item of a list. PostgreSQL reads this pattern too. */
export const markedItem = new RegExp(`(?:^|${separator})${nameMark}(?:$|${separator})`);

/** The slash in "Lab 1/2" separates nothing. The mark would hide a digit beside it, so we mask that slash first. */
export const numberSlash = /(?<=[0-9])[/](?=[0-9])/g;
export const slashMask = '\r';
const masked = (text: string): string => text.replaceAll(numberSlash, slashMask);

/** Whether the cell is this name or lists it. It depends on no other row, so a classmate's change moves nobody. */
export const listsSection = (cell: string | null, name: string): boolean =>
  cell !== null && name !== '' && markedItem.test(masked(cell).replaceAll(masked(name), nameMark));

/** Leaves "Lab (Mon, Wed)" and "2026/27" in one piece. */
const boundary = new RegExp(String.raw`(?<!\([^)]*)(?!(?<=\d)/\d)(${separator})`);

const piecesOf = (cell: string): string[] => cell.split(boundary).filter((_, at) => at % 2 === 0);

const inNaturalOrder = new Intl.Collator('en-GB', { numeric: true });

/**
 * The sections to offer for these cells, with "Lab 2" before "Lab 10". A whole cell is on offer beside its parts, unless
 * the others show that it is a list: they hold each part, and one part on its own. `kept` stay on offer in any case.
 */
export function sectionsAmong(given: readonly (string | null)[], kept: readonly string[] = []): string[] {
  const cells = new Set(given.filter((cell) => cell !== null));
  const uses = [...cells].flatMap((cell) => piecesOf(cell).map((piece) => ({ piece, cell })));
  const usesOf = Map.groupBy(uses, ({ piece }) => piece);
  const isShared = (part: string): boolean => piecesOf(part).every((piece) => usesOf.get(piece)?.length !== 1);
  const alike = Map.groupBy(usesOf.keys(), (piece) => JSON.stringify(usesOf.get(piece)!.map(({ cell }) => cell)));
  const places = new Map([...alike.values()].flatMap((pieces, place) => pieces.map((piece) => [piece, place])));
  const names = [...cells].flatMap((cell) => {
    const parts = partsOf(cell, places);
    return parts.every(isShared) && parts.some((part) => cells.has(part)) ? parts : [cell, ...parts];
  });
  return [...new Set([...names, ...kept])].filter((name) => name !== '').sort(inNaturalOrder.compare);
}

/**
 * `places` gives pieces the same number if they occur in just the same cells. Such neighbours are one name, as in
 * "Research and Development".
 */
function partsOf(cell: string, places: ReadonlyMap<string, number>): string[] {
  const tokens = cell.split(boundary);
  const isCut = (at: number): boolean => at % 2 === 1 && places.get(tokens[at - 1]!) !== places.get(tokens[at + 1]!);
  return tokens
    .map((token, at) => (isCut(at) ? '\n' : token))
    .join('')
    .split('\n');
}
