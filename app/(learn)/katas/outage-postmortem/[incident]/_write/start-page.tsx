'use client';
/** An incident's page while it has no open attempt: the incident and the task to read, and the form to start. */
import { listedNames } from '#ui/text/listed-names.ts';
import { Stakes } from '#app/(learn)/_course/stakes.tsx';
import { DueWarning } from '#app/(learn)/_course/due-warning.tsx';
import { openPointsOf } from '#app/(learn)/_course/at-stake.ts';
import { LockedStart } from '#app/(learn)/_course/locked-start.tsx';
import { leastWordsForReview } from '#content/katas/outage-postmortem/findings.ts';
import { compareCopy, postStart } from '#server/attempt/actions.ts';
import type { AttemptRow } from '#server/history/attempts.ts';
import { Hints } from '#ui/attempt/hints/hints.tsx';
import {
  attemptName,
  clockTerms,
  extraText,
  nextAttemptName,
  practiceWorth,
  type Offer,
} from '#ui/attempt/mode-words.ts';
import { LeftList } from '#ui/attempt/start/left-list.tsx';
import { Chosen, StartChoice } from '#ui/attempt/start/start-choice.tsx';
import { StartLayout } from '#ui/attempt/start/start-layout.tsx';
import { useStart } from '#ui/attempt/start/use-start.ts';
import type { AttemptControls } from '#ui/attempt/use-attempt.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { Fold, PromptView } from '#ui/prompt/prompt-view.tsx';
import { ConceptsFold } from '#ui/prose/concept-list.tsx';
import { incidentInSentence } from '#ui/prose/incident-name.ts';
import { NextStepNote } from '#ui/standing/next-step-note.tsx';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import { howItEnded } from './how-it-ended.ts';

interface StartPageProps {
  page: AnalysisDeskProps;
  controls: AttemptControls;
}

export function StartPage({ page, controls }: StartPageProps) {
  const { kata, hints } = page;
  const start = useStart(page.account, page.attempts, controls, { compareCopy, postStart });
  return (
    <StartLayout
      person={page.person}
      kata={kata}
      href={`/katas/${kata.slug}`}
      title={<bdi className="wrap-anywhere">{page.incident.title}</bdi>}
      notes={
        <>
          <Notes page={page} />
          <LeftList behind={start.behind} attempts={page.attempts} />
        </>
      }
      attempt={nextAttemptName(page.latest)}
      form={<Form page={page} controls={controls} start={start} />}
    >
      <section className="start-sheet" aria-label="Prompt">
        <PromptView parts={page.prompt} wide lead={{ title: 'Incident', body: page.facts }}>
          {page.sources && (
            <Fold title="Our summary" inside="the sources that we read for it">
              {page.sources}
            </Fold>
          )}
          <ConceptsFold />
          <Fold title="Hints" inside="from vague to specific, one at a time" className="print:not-has-[li]:hidden">
            <Hints hints={hints} note={null} />
          </Fold>
        </PromptView>
      </section>
    </StartLayout>
  );
}

const timed: Offer = { mode: 'timed', line: 'Counts if you submit it within the limit, and it is accepted.' };

function Form({ page, controls, start }: StartPageProps & { start: ReturnType<typeof useStart> }) {
  const { kata, elsewhere, extraMinutes, stakes } = page;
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
  if (!mayStartClock(page)) return <p className="mt-2 text-ink-2">End your open analysis before you start another.</p>;
  const points = openPointsOf(stakes);
  const practice: Offer = { mode: 'practice', line: `Reviewed, but ${practiceWorth(points)}.` };
  const limitMinutes = kata.limitMinutes + extraMinutes;
  return (
    <StartChoice
      kata={kata}
      offers={elsewhere === null ? [practice, timed] : [timed]}
      // Unlike code, an analysis is written once: an hour of practice would have to be repeated to count.
      first="timed"
      limitMinutes={limitMinutes}
      points={points}
      clockWarning={<DueWarning stakes={stakes} limitMinutes={limitMinutes} />}
      starting={controls.starting}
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
        <span data-if="practice">Stop and come back whenever you like.</span>
        <span data-if="timed">
          {clockTerms} With fewer than {leastWordsForReview} words it isn’t reviewed, and you don’t see the key.
        </span>
        {extraMinutes > 0 && ` The time limit is ${kata.limitMinutes} minutes${extraText(extraMinutes)}.`}
      </p>
    </StartChoice>
  );
}

const mayStartClock = ({ elsewhere, lock }: AnalysisDeskProps): boolean =>
  lock === null && (elsewhere === null || elsewhere.mode === 'practice');

function Notes({ page }: { page: AnalysisDeskProps }) {
  const { kata, elsewhere, step, countsAlready } = page;
  const [last] = page.attempts;
  const withoutPoints = page.stakes.filter(({ cohortId }) => page.withoutPoints.includes(cohortId));
  return (
    <>
      <Stakes stakes={page.stakes} />
      {last && <LastAttempt last={last} submitted={page.submitted} />}
      {step && <NextStepNote step={step} primary={countsAlready} className="mt-4" />}
      {elsewhere?.incident && (
        <p className="note mt-4 flex-wrap items-center">
          <span className="grow">
            <b>Your analysis of {incidentInSentence(elsewhere.incident, page.titles)} is still open.</b>{' '}
            {mayStartClock(page) &&
              page.closed === null &&
              'Starting the clock here ends that practice attempt. Its drafts stay in your history.'}
          </span>
          <Link className={buttonClass()} href={`/katas/${kata.slug}/${elsewhere.incident}`}>
            Continue attempt
          </Link>
        </p>
      )}
      {withoutPoints.length > 0 && page.closed === null && (
        <p className="note note-ochre mt-4">
          <span className="wrap-anywhere">
            This incident counts towards the completion standard, but earns no points in{' '}
            {listedNames(withoutPoints.map(({ cohort }) => cohort ?? 'your course'))}.{' '}
            <Link href={`/katas/${kata.slug}`}>See which incidents do</Link>.
          </span>
        </p>
      )}
      {countsAlready && page.closed === null && (
        <p className="note mt-4">
          You’ve already analysed this incident. You can do it again, but each incident counts only once towards the
          standard.
        </p>
      )}
    </>
  );
}

function LastAttempt({ last, submitted }: { last: AttemptRow } & Pick<AnalysisDeskProps, 'submitted'>) {
  const { sentence, see } = howItEnded(last, submitted);
  return (
    <p className="note mt-4 flex-wrap items-center" data-last={last.state.kind === 'ended' ? last.state.end : 'open'}>
      <span className="grow basis-64">
        <b>{attemptName(last)}.</b> {sentence}
      </span>
      <Link className={buttonClass()} href={see}>
        View details
      </Link>
    </p>
  );
}
