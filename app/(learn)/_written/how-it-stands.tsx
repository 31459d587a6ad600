/** A writing's status (who it waits for, who accepted it, or why it was returned) and the actions available. */
import { Check, Circle, Hourglass, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { barSentence } from '#content/katas/outage-postmortem/claims.ts';
import { isAddedIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { isStandingReturn } from '#content/standing/cohort-count.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { ReviewSummary } from '#domain/work/writing/state.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { InCohorts } from './in-cohorts.tsx';
import { KeyNotes } from './key-notes.tsx';
import { Missed } from './missed.tsx';
import { Scores } from './scores.tsx';

/** `bare` leaves out the actions, for a page that already is one of them. */
export function HowItStands({ writing, bare = false }: { writing: WritingDetail; bare?: boolean }) {
  return (
    <div className="stands" data-state={writing.state.kind}>
      <Standing writing={writing} bare={bare} />
      <Scores writing={writing} />
      <KeyNotes writing={writing} bare={bare} />
      {writing.used?.mode === 'practice' && writing.state.kind === 'accepted' && (
        <p className="mt-2 text-13 text-ink-2">
          You wrote this in practice{writing.pointsIn.length > 0 && ', which is enough for your homework'}. The
          completion standard asks for timed work.
        </p>
      )}
      {writing.followedBy && !bare && (
        <p className="mt-2">
          <Link href={`/writings/${writing.followedBy}`}>View newer version</Link>
        </p>
      )}
    </div>
  );
}

function Standing({ writing, bare }: { writing: WritingDetail; bare: boolean }): ReactNode {
  const { state, may, rubric, createdAt, followedBy, incident, id } = writing;
  switch (state.kind) {
    case 'incomplete':
      return (
        <>
          <Status tone="none" glyph={Circle}>
            Not finished in time
          </Status>
          <p className="mt-1 text-13 text-ink-2">
            Time ran out, and your text is saved as it stood. The completion standard needs a finished one.
          </p>
          {incident && (
            <p className="mt-3">
              <Link className={buttonClass({ look: 'primary' })} href={`/katas/outage-postmortem/${incident}`}>
                Start another attempt
              </Link>
            </p>
          )}
        </>
      );
    case 'missed':
      return <Missed why={state.why} />;
    case 'waiting':
      return (
        <>
          <Status tone="caution" glyph={Hourglass}>
            {!may.selfAssess ? 'Awaiting review' : writing.claims?.tooFew ? 'Not accepted yet' : 'Ready to check'}
          </Status>
          <p className="mt-1 text-13 text-ink-2">
            {may.selfAssess ? (
              <HowToCheck writing={writing} />
            ) : (
              <>
                Submitted <Moment ms={createdAt.getTime()} />.
              </>
            )}
          </p>
        </>
      );
    case 'accepted':
      return (
        <>
          <Status tone="held" glyph={Check}>
            Accepted
          </Status>
          <p className="mt-1 text-13 text-ink-2">
            <By review={state.review} />
          </p>
          <Reasons text={state.review.reasons} />
          {state.review.selfAssessed && isAddedIncident(incident) && (
            <p className="mt-2 text-13 text-ink-2">
              You had no model answers for this outage, so nobody has checked that your analysis is right. Your record
              says so.
            </p>
          )}
          {rubric !== null && !bare && Object.keys(writing.marks).length === 0 && (
            <p className="mt-2 text-13 text-ink-2">Your reviewer accepted it as a whole.</p>
          )}
          {writing.acceptedByWriterOnly && (
            <p className="mt-2 text-13 text-ink-2">
              It’s awaiting review in your cohort, where an instructor must accept it too.
            </p>
          )}
        </>
      );
    case 'returned':
      return (
        <>
          <Status tone="caution" glyph={RotateCcw}>
            Needs another try
          </Status>
          {returnsOf(writing, state.review).map((review, index) => (
            <div key={review.id} className={index === 0 ? 'mt-1' : 'mt-3'}>
              <p className="text-13 text-ink-2">
                <By review={review} />
              </p>
              {!review.selfAssessed && <Reasons text={review.reasons} />}
            </div>
          ))}
          <InCohorts writing={writing} />
          {writing.acceptedByWriterOnly && followedBy === null && (
            <p className="mt-2 text-13 text-ink-2">For your own progress, your check still stands.</p>
          )}
          {followedBy === null && !bare && (
            <p className="mt-3">
              <Link className={buttonClass({ look: 'primary' })} href={`/writings/${id}/again`}>
                Revise
              </Link>
            </p>
          )}
        </>
      );
  }
}

function HowToCheck({ writing: { rubric, incident, claims } }: { writing: WritingDetail }): ReactNode {
  if (rubric === null) return 'You have an open attempt at the same task. Check this text after that attempt ends.';
  if (claims?.tooFew) return `${barSentence} Read the feedback beneath each of your answers, then revise them.`;
  const general = isAddedIncident(incident) && rubric.instructorsKey === undefined;
  return (
    <>
      {general && 'You have no model answer for this incident, so the lines are general. '}
      For each numbered line, decide whether your text covers what it asks for.{' '}
      <span className="pointer-coarse:hidden">
        Click your choice, or press <kbd translate="no">1</kbd> for Met, <kbd translate="no">2</kbd> for Partly and{' '}
        <kbd translate="no">3</kbd> for Missing.
      </span>
    </>
  );
}

/** One new version must answer every cohort that has returned the text. */
const returnsOf = ({ reviews }: WritingDetail, last: ReviewSummary): ReviewSummary[] =>
  reviews.filter((review) => review.id === last.id || isStandingReturn(review, reviews, review.cohortIds));

function By({ review: { by, selfAssessed, at } }: { review: ReviewSummary }) {
  return (
    <>
      {selfAssessed ? (
        'Checked by you, '
      ) : (
        <>
          By <bdi>{visibleText(by)}</bdi>,{' '}
        </>
      )}
      <Moment ms={at.getTime()} />
    </>
  );
}

const Reasons = ({ text }: { text: string }) =>
  text.trim() === '' ? null : (
    <p className="mt-2 text-14 wrap-anywhere whitespace-pre-line" dir="auto">
      {visibleText(text)}
    </p>
  );
