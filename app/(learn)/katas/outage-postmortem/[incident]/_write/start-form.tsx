'use client';
/** The form that starts an analysis of one incident, or continues its practice. */
import { openPointsOf } from '#app/(learn)/_course/open-points.ts';
import { WindowWarning } from '#app/(learn)/_course/window-warning.tsx';
import { LockedStart } from '#app/(learn)/_course/locked-start.tsx';
import { KeyOpens } from '#app/(learn)/_written/key-notes.tsx';
import { leastWordsForReview } from '#content/katas/outage-postmortem/findings.ts';
import { clockTerms, extraText, type Offer, type OpenPoints } from '#ui/attempt/mode-words.ts';
import { Chosen, StartChoice } from '#ui/attempt/start/start-choice.tsx';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import { barWords, forfeitWarning, isSpent, practiceWords } from './key-words.ts';
import type { AnalysisStart } from './use-analysis-start.ts';

export const mayStart = ({ elsewhere, lock, closed }: AnalysisDeskProps): boolean =>
  lock === null && closed === null && (elsewhere === null || elsewhere.mode === 'practice');

const earnsInPractice = (page: AnalysisDeskProps): boolean => page.practiceEarns && forfeitWarning(page) === null;

const offersFor = (page: AnalysisDeskProps, points: OpenPoints): Offer[] => [
  {
    mode: 'practice',
    line: earnsInPractice(page)
      ? `${practiceWords(page)} A good analysis earns points, and the mark “solved”.`
      : `${practiceWords(page)} A good analysis earns the mark “solved”${points === 'none' ? '' : ', but no points'}.`,
  },
  {
    mode: 'timed',
    line: isSpent(page)
      ? 'Starts with empty answers. It can’t be accepted, because you’ve seen the model answers.'
      : 'Starts with empty answers. A good analysis also earns “in time”, which the completion standard needs.',
  },
];

export function StartForm({ page, start }: { page: AnalysisDeskProps; start: AnalysisStart }) {
  const { kata, about, extraMinutes, grades } = page;
  if (page.closed !== null)
    return (
      <>
        <p className="mt-2 text-ink-2">{page.closed}</p>
        <Link className={buttonClass({}, 'mt-3')} href={`/katas/${kata.slug}`}>
          All incidents
        </Link>
      </>
    );
  if (page.lock) return <LockedStart lock={page.lock} />;
  if (!mayStart(page)) return <p className="mt-2 text-ink-2">End your open analysis before you start another.</p>;
  const points = earnsInPractice(page) ? 'none' : openPointsOf(grades);
  const offers = offersFor(page, points);
  const last = page.attempts[0]?.state;
  const wasLeft = last?.kind === 'ended' && last.end === 'abandoned';
  // An hour of practice must be repeated for points or the standard, so only a first analysis without points begins there.
  const firstTime = last === undefined && page.isBeginner && points === 'none';
  const first =
    offers.find(({ mode }) => mode === page.asked)?.mode ??
    (firstTime || earnsInPractice(page) || about || wasLeft || isSpent(page) ? 'practice' : 'timed');
  const limitMinutes = kata.limitMinutes + extraMinutes;
  return (
    <StartChoice
      key={first}
      kata={kata}
      offers={offers}
      first={first}
      firstTime={firstTime}
      continues={about}
      limitMinutes={limitMinutes}
      points={points}
      clockWarning={<WindowWarning grades={grades} limitMinutes={limitMinutes} />}
      starting={start.starting}
      onStart={(mode) => void start.begin(mode)}
      post={{ action: start.post, fields: { kata: kata.slug, incident: page.incident.slug } }}
      plain={page.step !== null && page.countsAlready}
      keyed
      beside={
        <>
          <RefusalNote message={start.refusal} className="w-full" />
          <Chosen kata={kata} />
        </>
      }
    >
      <p className="mt-3 text-13 text-ink-3">
        <span data-if="timed">
          {about && 'The clock ends your practice, and your text stays in your history. '}
          {clockTerms} It needs at least {leastWordsForReview} words by then. {barWords(page)}{' '}
        </span>
        {extraMinutes > 0 && `The time limit is ${kata.limitMinutes} minutes${extraText(extraMinutes)}. `}
        {page.inCohort ? 'An instructor reviews your analysis.' : 'After submitting, you check your own answers.'}{' '}
        {page.feedback.wait && <KeyOpens wait={page.feedback.wait} />}
      </p>
    </StartChoice>
  );
}
