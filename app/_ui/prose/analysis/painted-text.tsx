/** A copy of a field's text, painted behind it letter for letter, with citations as chips. Screen readers skip it. */
import { shownPieces } from './shown-citations.ts';

/** `markAt` is the position that the menu is anchored to. */
export function PaintedText({ shown, markAt }: { shown: string; markAt: number | null }) {
  return (
    <div className="answer-paint" aria-hidden="true" translate="no">
      {markAt !== null && (
        <span className="answer-before">
          {shown.slice(0, markAt)}
          <span data-anchor />
        </span>
      )}
      {shownPieces(shown).map((piece, index) =>
        piece.kind === 'text' ? (
          piece.text
        ) : (
          <span key={index} className="answer-chip">
            <i>⟦</i>
            {piece.name}
            <i>⟧</i>
          </span>
        ),
      )}
      {/* Gives an empty last line its height. */}
      {'\u200B'}
    </div>
  );
}
