/**
 * Citations in a plain-text field. `[[failure-detectors]]` is shown as `⟦Failure detectors⟧`, which the field paints as
 * a chip. No keyboard has those brackets. Pure; positions are in UTF-16 code units.
 */
import type { Concept } from '#content/concepts/concept.ts';
import { conceptOf, concepts } from '#content/concepts/concepts.ts';
import { citationOf, piecesOf } from '#content/katas/outage-postmortem/citations.ts';

const chip = /⟦([^⟦⟧]{1,60})⟧/g;
const idsByName = new Map(concepts.map(({ id, name }) => [name, id]));
const chipOf = (name: string): string => `⟦${name}⟧`;

/** The text as the field shows it. */
export const shownText = (text: string): string =>
  piecesOf(text)
    .map((piece) => (piece.kind === 'text' ? piece.text : chipOf(conceptOf(piece.concept).name)))
    .join('');

/** The text in its stored form. A name that matches no concept is left as it is. */
export const keptText = (shown: string): string =>
  shown.replaceAll(chip, (found, name: string) => {
    const id = idsByName.get(name);
    return id === undefined ? found : citationOf(id);
  });

export type ShownPiece = { kind: 'text'; text: string } | { kind: 'chip'; name: string };

/** The pieces that the field paints, in order. Joined, they equal `shown`. */
export function shownPieces(shown: string): ShownPiece[] {
  const pieces: ShownPiece[] = [];
  let from = 0;
  for (const found of shown.matchAll(chip)) {
    const name = found[1]!;
    if (!idsByName.has(name)) continue;
    if (found.index > from) pieces.push({ kind: 'text', text: shown.slice(from, found.index) });
    pieces.push({ kind: 'chip', name });
    from = found.index + found[0].length;
  }
  pieces.push({ kind: 'text', text: shown.slice(from) });
  return pieces;
}

/** The start of the chip that ends at the caret, or null if none does. */
export function chipBefore(shown: string, caret: number): number | null {
  const found = /⟦([^⟦⟧]{1,60})⟧$/.exec(shown.slice(0, caret));
  return found && idsByName.has(found[1]!) ? found.index : null;
}

/** The text that cites concept `number` between `before` and `after`, spaced so that it doesn't touch a word. */
export const insertedChip = (number: number, before: string, after: string): string =>
  `${before === '' || /\s$/.test(before) ? '' : ' '}${chipOf(concepts[number - 1]!.name)}${/^[\s.,;:!?)]/.test(after) ? '' : ' '}`;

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

/** Matches the number or the start of any word in the name. An empty query returns all concepts in glossary order. */
export function findConcepts(query: string): readonly Concept[] {
  const wanted = query.toLowerCase();
  return concepts.filter(
    ({ name }, index) =>
      `${index + 1}`.startsWith(wanted) ||
      name
        .toLowerCase()
        .split(/[^\p{L}\p{N}]+/u)
        .some((word) => word.startsWith(wanted)),
  );
}
