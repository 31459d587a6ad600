/** Released versions let an answer cite a concept as `[[failure-detectors]]`. Stored texts still show those. Pure. */
import { conceptIds, isConceptId, type ConceptId } from '#content/concepts/concept.ts';
import { conceptOf } from '#content/concepts/concepts.ts';

/** Matches anything shaped like an id. Callers then check that it is one. */
const citation = /\[\[([a-z-]{1,40})\]\]/g;

/** 1 to 15, in the order of the glossary. */
export const conceptNumber = (id: ConceptId): number => conceptIds.indexOf(id) + 1;

type Piece = { kind: 'text'; text: string } | { kind: 'citation'; concept: ConceptId };

/** Splits the text into pieces, in order. Brackets around an unknown id stay plain text. */
export function piecesOf(text: string): Piece[] {
  const pieces: Piece[] = [];
  let from = 0;
  for (const found of text.matchAll(citation)) {
    const id = found[1]!;
    if (!isConceptId(id)) continue;
    if (found.index > from) pieces.push({ kind: 'text', text: text.slice(from, found.index) });
    pieces.push({ kind: 'citation', concept: id });
    from = found.index + found[0].length;
  }
  if (from < text.length) pieces.push({ kind: 'text', text: text.slice(from) });
  return pieces;
}

/** Removes citations before reading or counting, because they aren't the author's words. */
export const withoutCitations = (text: string): string =>
  piecesOf(text)
    .map((piece) => (piece.kind === 'text' ? piece.text : ' '))
    .join('');

/** Spells citations out for a plain-text field. The brackets keep a name apart from the sentence that it follows. */
export const citationsInWords = (text: string): string =>
  text.replaceAll(citation, (found, id: string) => (isConceptId(id) ? `[${conceptOf(id).name}]` : found));
