/**
 * Citations in a plain-text field. `[[failure-detectors]]` is shown as `⟦7⟧`, which the field paints as a numbered
 * chip. No keyboard has those brackets. Pure; positions are in UTF-16 code units.
 */
import { conceptIds } from '../../../content/concepts/concept-ids.ts';
import { citationOf, conceptNumber, piecesOf } from '../../../content/katas/outage-postmortem/citations.ts';

const chip = /⟦(\d{1,2})⟧/g;

/** The text as the field shows it. */
export const shownText = (text: string): string =>
  piecesOf(text)
    .map((piece) => (piece.kind === 'text' ? piece.text : chipOf(conceptNumber(piece.concept))))
    .join('');

/** The text in its stored form. A number that matches no concept is left as it is. */
export const keptText = (shown: string): string =>
  shown.replaceAll(chip, (found, number: string) => {
    const id = conceptIds[Number(number) - 1];
    return id === undefined ? found : citationOf(id);
  });

export const chipOf = (number: number): string => `⟦${number}⟧`;

export type ShownPiece = { kind: 'text'; text: string } | { kind: 'chip'; number: number };

/** The pieces that the field paints, in order. Joined, they equal `shown`. */
export function shownPieces(shown: string): ShownPiece[] {
  const pieces: ShownPiece[] = [];
  let from = 0;
  for (const found of shown.matchAll(chip)) {
    const number = Number(found[1]);
    if (number < 1 || number > conceptIds.length || found[0] !== chipOf(number)) continue;
    if (found.index > from) pieces.push({ kind: 'text', text: shown.slice(from, found.index) });
    pieces.push({ kind: 'chip', number });
    from = found.index + found[0].length;
  }
  pieces.push({ kind: 'text', text: shown.slice(from) });
  return pieces;
}

/** The start of the chip that ends at the caret, or null if none does. */
export function chipBefore(shown: string, caret: number): number | null {
  const found = /⟦\d{1,2}⟧$/.exec(shown.slice(0, caret));
  return found && found.index;
}

/** The text to insert for a citation between `before` and `after`, with spaces so that it doesn't touch a word. */
export const insertedChip = (number: number, before: string, after: string): string =>
  `${before === '' || /\s$/.test(before) ? '' : ' '}${chipOf(number)}${/^[\s.,;:!?)]/.test(after) ? '' : ' '}`;

export interface Asked {
  /** The position of the `@`. */
  at: number;
  /** The text typed after it. */
  query: string;
}

/** Detects a search for a concept: an `@` at the start of a word, followed by the query up to the caret. */
export function askedAt(shown: string, caret: number): Asked | null {
  const found = /(?:^|[\s(“"‘'—–⟧])@([\p{L}\p{N}-]{0,24})$/u.exec(shown.slice(0, caret));
  return found && { at: caret - found[1]!.length - 1, query: found[1]! };
}
