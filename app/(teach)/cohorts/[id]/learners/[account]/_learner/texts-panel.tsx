/** What the learner wrote, and who reviewed it. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { WritingItem } from '#content/standing/work.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Link } from '#ui/controls/link.tsx';
import { writingName } from '#ui/prose/writing-names.ts';
import { reviewSigns } from './attempts/row-outcome.tsx';
import { DatedLine, FoldedLines } from './dated-lines.tsx';

/** `writings` are newest first. */
export const TextsPanel = ({ writings, titles }: { writings: readonly WritingItem[]; titles: IncidentTitles }) => (
  <Panel id="texts" title="Written work and reviews">
    {writings.length === 0 && <p className="py-2 text-13 text-ink-3">No written work to show.</p>}
    <FoldedLines shownMax={6}>
      {writings.map((writing) => (
        <DatedLine key={writing.id} sign={reviewSigns[writing.review.kind]} at={writing.at}>
          <Link href={`/writings/${writing.id}`}>{writingName(writing, publicKatas, titles)}</Link>
          <span className="block text-12 text-ink-2">{reviewWords(writing.review)}</span>
        </DatedLine>
      ))}
    </FoldedLines>
  </Panel>
);

/** Worded for a reader other than the author. */
function reviewWords(review: WritingItem['review']): string {
  switch (review.kind) {
    case 'incomplete':
      return 'Not finished in time';
    case 'missed':
      return 'Not accepted';
    case 'waiting':
      if (review.selfAssessed) return 'Self-assessed, awaiting review';
      return review.for === 'instructor' ? 'Awaiting review' : 'Awaiting self-assessment';
    case 'accepted':
    case 'returned': {
      const by = review.by.kind === 'writer' ? 'the author' : visibleText(review.by.name!);
      return `${reviewSigns[review.kind].word} by ${by}`;
    }
  }
}
