'use client';
/** The key with its marks, and earlier reviews. */
import type { ReactNode } from 'react';
import { claimCountWords } from '#content/katas/outage-postmortem/claims.ts';
import type { Mark, Marks, Rubric } from '#content/prose/rubric.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { Pane } from '#ui/desk/desk.tsx';
import { forfeitWords } from '#ui/prose/review/forfeit-words.ts';
import { RubricMarks } from '#ui/prose/review/rubric-marks.tsx';
import { EarlierReviews, type EarlierReview } from './earlier-reviews.tsx';
import { WhoseCounts } from './whose-counts.tsx';

interface KeyPaneProps {
  writing: WritingDetail;
  rubric: Rubric;
  reviews: readonly EarlierReview[];
  marks: Marks;
  marked: number;
  onMark: ((line: string, mark: Mark) => void) | undefined;
  current: string | null;
  onCurrent: ((line: string) => void) | undefined;
  below: ((line: string) => ReactNode) | undefined;
  /** The decision. */
  children: ReactNode;
}

export function KeyPane({ writing, rubric, reviews, marked, children, ...marking }: KeyPaneProps) {
  return (
    <Pane name="key" label="Key and rubric">
      <div className="pane-head">
        <h2 className="grow">Key and rubric</h2>
        {marking.onMark && (
          <span className="text-12 text-ink-3" role="status">
            {marked} of {rubric.lines.length} marked
          </span>
        )}
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Key and earlier reviews">
        <WhyNot writing={writing} />
        <WhoseCounts writing={writing} />
        <SeenKey writing={writing} />
        {writing.claims && (
          <p className="mb-4 text-13 text-ink-2">
            <b className="text-ink">{claimCountWords(writing.claims)}</b> Your marks have the last word.
          </p>
        )}
        {writing.markedIn.length > 0 && (
          <p className="mb-4 text-13 text-ink-2">
            If this text counts for homework, each line is a share of its points, and Partly earns half.
          </p>
        )}
        <RubricMarks rubric={rubric} {...marking} />
        <EarlierReviews reviews={reviews} rubric={rubric} marks={marking.marks} />
      </div>
      {children}
    </Pane>
  );
}

function SeenKey({ writing }: { writing: WritingDetail }) {
  const { forfeit } = writing;
  if (forfeit?.of === 'this' || (forfeit && !writing.writerSawKey))
    return <p className="note note-ochre mb-4 wrap-anywhere">{forfeitWords(forfeit, 'reviewer')}</p>;
  if (!writing.writerSawKey) return null;
  const isAssessed = writing.reviews.some(({ selfAssessed }) => selfAssessed);
  return (
    <p className="note mb-4">
      {isAssessed
        ? 'The author assessed this text themselves, so they have seen the key.'
        : 'The author has seen the key, through other work on this subject.'}
      {forfeit && ' A new version earns no points.'}
      {writing.acceptedByWriterOnly &&
        ' The cohort counts it only if an instructor accepts it. Returning it doesn’t lower their own standing.'}
    </p>
  );
}

/** Explains why the reviewer can't decide on this writing. */
function WhyNot({ writing: { followedBy, state, may } }: { writing: WritingDetail }) {
  if (may.review) return null;
  return (
    <p className="note mb-4">
      {followedBy ? (
        <span>
          There’s a newer version. <Link href={`/reviews/${followedBy}`}>Review that one</Link>.
        </span>
      ) : state.kind === 'incomplete' ? (
        'Time ran out before this was finished. It’s saved, but won’t be reviewed.'
      ) : (
        'You can’t review this work.'
      )}
    </p>
  );
}
