/** What the writer changed since the version that was returned, answer by answer. */
import { diffWordsWithSpace } from 'diff';
import { claimWords } from '#content/katas/outage-postmortem/claims.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { WrittenText } from '#ui/prose/writing-text.tsx';

export type Piece = { kind: 'kept' | 'added' | 'removed'; text: string };

/** Unrelated texts take long to compare, and their diff is useless. */
const pageTimeoutMs = 300;

/**
 * Compares two versions of a text word by word. Returns the pieces in reading order, each removal before its
 * replacement.
 */
export function wordDiff(before: string, after: string, timeoutMs = pageTimeoutMs): Piece[] {
  const changes = diffWordsWithSpace(before, after, { timeout: timeoutMs }) ?? [
    { value: before, removed: true, added: false },
    { value: after, removed: false, added: true },
  ];
  return changes
    .filter(({ value }) => value !== '')
    .map(({ value, added, removed }) => ({ kind: added ? 'added' : removed ? 'removed' : 'kept', text: value }));
}

export const isChanged = (pieces: readonly Piece[]): boolean => pieces.some(({ kind }) => kind !== 'kept');

interface Part {
  heading: string;
  text: string;
}

function partsOf(text: WrittenText): Part[] {
  switch (text.kind) {
    case 'analysis':
      return [
        ...questions.map((asked, index) => ({
          heading: asked.question,
          text: `${claimWords(asked, text.analysis.claims)}\n\n${text.analysis.answers[index]!}`.trimStart(),
        })),
        { heading: 'Quotation', text: text.analysis.quotation },
      ];
    case 'argument':
      return [{ heading: 'Argument', text: text.argument }];
    case 'explanation':
      return [{ heading: 'Sentence', text: text.sentence }];
  }
}

export function Changes({ before, after }: { before: WrittenText; after: WrittenText }) {
  const old = partsOf(before);
  const parts = partsOf(after);
  const changed = parts.filter(({ text }, index) => text !== old[index]?.text).length;
  const timeoutMs = pageTimeoutMs / Math.max(1, changed);
  return (
    <div className="sheet">
      {parts.map(({ heading, text }, index) => {
        const pieces = wordDiff(old[index]?.text ?? '', text, timeoutMs);
        return (
          <section key={heading} className="answer">
            <h3>{heading}</h3>
            {isChanged(pieces) ? (
              <p className="prose prose-close whitespace-pre-wrap" dir="auto" translate="no">
                {pieces.map((piece, each) => (
                  <ChangedPiece key={each} piece={piece} />
                ))}
              </p>
            ) : (
              <p className="text-13 text-ink-3">Unchanged.</p>
            )}
          </section>
        );
      })}
    </div>
  );
}

function ChangedPiece({ piece: { kind, text } }: { piece: Piece }) {
  const shown = visibleText(text);
  switch (kind) {
    case 'kept':
      return shown;
    case 'added':
      return <ins>{shown}</ins>;
    case 'removed':
      return <del>{shown}</del>;
  }
}
