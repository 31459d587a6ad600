/** What the learner wrote, and who reviewed it. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { WritingItem } from '#content/standing/work.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { Link } from '#ui/controls/link.tsx';
import { writingName } from '#ui/prose/writing-names.ts';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { reviewStatus } from './attempts/row-outcome.tsx';

/** Older texts are folded away. */
const shownMax = 6;

interface TextsProps {
  /** Newest first. */
  writings: readonly WritingItem[];
  titles: IncidentTitles;
}

export function TextsPanel({ writings, titles }: TextsProps) {
  const older = writings.slice(shownMax);
  return (
    <section aria-labelledby="texts">
      <h2 id="texts" className="side-head">
        Written work and reviews
      </h2>
      {writings.length === 0 && <p className="py-2 text-13 text-ink-3">No written work to show.</p>}
      <TextLines writings={writings.slice(0, shownMax)} titles={titles} />
      {older.length > 0 && (
        <details className="sheet-details text-13">
          <summary className="text-ink-2">{older.length} older</summary>
          <TextLines writings={older} titles={titles} />
        </details>
      )}
    </section>
  );
}

const TextLines = ({ writings, titles }: TextsProps) => (
  <ul className="lines">
    {writings.map((writing) => {
      const { tone, glyph, word } = reviewStatus[writing.review.kind];
      return (
        <li key={writing.id}>
          <Status tone={tone} glyph={glyph} small wordHidden className="mt-0.5">
            {word}
          </Status>
          <span className="min-w-0 grow wrap-anywhere">
            <Link href={`/writings/${writing.id}`}>{writingName(writing, titles)}</Link>
            <span className="block text-12 text-ink-2">{reviewWords(writing.review)}</span>
          </span>
          <span className="text-ink-3">
            <Moment ms={writing.at.getTime()} />
          </span>
        </li>
      );
    })}
  </ul>
);

/** Worded for a reader other than the author. */
function reviewWords(review: WritingItem['review']): string {
  switch (review.kind) {
    case 'incomplete':
      return 'Not finished in time';
    case 'waiting':
      if (review.selfAssessed) return 'Self-assessed, awaiting review';
      return review.for === 'instructor' ? 'Awaiting review' : 'Awaiting self-assessment';
    case 'accepted':
    case 'returned': {
      const by = review.by.kind === 'writer' ? 'the author' : visibleText(review.by.name);
      return `${reviewStatus[review.kind].word} by ${by}`;
    }
  }
}
