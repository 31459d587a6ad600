/** A writing's status (who it waits for, who accepted it, or why it was returned) and the actions available. */
import { Check, Circle, Hourglass, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { isOwnIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { isStandingReturn } from '#content/standing/cohort-count.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { WritingDetail } from '#server/writing/queries.ts';
import type { ReviewSummary } from '#server/writing/state.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { InCohorts } from './in-cohorts.tsx';

/** `bare` leaves out the actions, for a page that already is one of them. */
export function HowItStands({ writing, bare = false }: { writing: WritingDetail; bare?: boolean }) {
  return (
    <div className="stands" data-state={writing.state.kind}>
      <Standing writing={writing} bare={bare} />
      {writing.used?.mode === 'practice' && (
        <p className="mt-2 text-12 text-ink-3">Practice work is saved and reviewed, but doesn’t count.</p>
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
            This was auto-submitted at the deadline. It’s saved, but won’t be reviewed and doesn’t count.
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
    case 'waiting':
      return (
        <>
          <Status tone="caution" glyph={Hourglass}>
            {may.selfAssess ? 'Awaiting self-assessment' : 'Awaiting review'}
          </Status>
          <p className="mt-1 text-13 text-ink-2">
            {may.selfAssess && rubric === null ? (
              'The key is hidden while you have an open attempt at the same task. Assess your work after that attempt ends.'
            ) : may.selfAssess && isOwnIncident(incident) && rubric?.instructorsKey === undefined ? (
              'You’re no longer in the cohort that set this incident, so you assess your own work against these lines, without the instructor’s key. You can only assess this version once.'
            ) : may.selfAssess && bare ? (
              'You aren’t in a cohort, so you assess your own work.'
            ) : may.selfAssess ? (
              <>
                You aren’t in a cohort, so you assess your own work. Compare your text with the key, line by line.{' '}
                <span className="pointer-coarse:hidden">
                  Press <kbd translate="no">1</kbd> <kbd translate="no">2</kbd> <kbd translate="no">3</kbd> to mark a
                  line as met, partly met or missing.
                </span>{' '}
                You can only assess this version once.
              </>
            ) : (
              <>
                Submitted <Moment ms={createdAt.getTime()} />.{' '}
                {rubric === null && 'You’ll see the key once your work is accepted.'}
              </>
            )}
          </p>
        </>
      );
    case 'accepted':
      return (
        <>
          <Status tone="held" glyph={Check}>
            {state.review.selfAssessed ? 'Accepted, self-assessed' : 'Accepted'}
          </Status>
          <p className="mt-1 text-13 text-ink-2">
            <By review={state.review} />
          </p>
          <Reasons text={state.review.reasons} />
          {rubric !== null && !bare && Object.keys(writing.reviews.at(-1)?.marks ?? {}).length === 0 && (
            <p className="mt-2 text-13 text-ink-2">Your reviewer accepted it as a whole, without marking each line.</p>
          )}
          {writing.acceptedByWriterOnly && (
            <p className="mt-2 text-13 text-ink-2">
              It’s awaiting review in your cohort, which counts it once an instructor accepts it.
            </p>
          )}
        </>
      );
    case 'returned':
      return (
        <>
          <Status tone="caution" glyph={RotateCcw}>
            {state.review.selfAssessed ? 'Needs work, self-assessed' : 'Returned'}
          </Status>
          {returnsOf(writing, state.review).map((review, index) => (
            <div key={review.id} className={index === 0 ? 'mt-1' : 'mt-3'}>
              <p className="text-13 text-ink-2">
                <By review={review} />
              </p>
              <Reasons text={review.reasons} />
            </div>
          ))}
          <InCohorts writing={writing} />
          {writing.acceptedByWriterOnly && followedBy === null && (
            <p className="mt-2 text-13 text-ink-2">Your self-assessment still counts towards your own standing.</p>
          )}
          {followedBy === null && !bare && (
            <p className="mt-3">
              <Link
                className={buttonClass({ look: 'primary' })}
                href={writing.kind === 'explanation' ? `/explanations/${writing.kata}` : `/writings/${id}/again`}
              >
                Resubmit
              </Link>
            </p>
          )}
        </>
      );
  }
}

/** One new version must answer every cohort that has returned the text. */
const returnsOf = ({ reviews }: WritingDetail, last: ReviewSummary): ReviewSummary[] =>
  reviews.filter((review) => review.id === last.id || isStandingReturn(review, reviews, review.cohortIds));

function By({ review: { by, selfAssessed, at } }: { review: ReviewSummary }) {
  return (
    <>
      {selfAssessed ? (
        'Self-assessed, '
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
