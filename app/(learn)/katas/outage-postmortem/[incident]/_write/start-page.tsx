'use client';
/** An incident's page outside the desk: the incident and the task to read, and the form to start. */
import { Grades } from '#app/(learn)/_course/grades.tsx';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import { Hints } from '#ui/attempt/hints/hints.tsx';
import { attemptName, nextAttemptName } from '#ui/attempt/mode-words.ts';
import { LeftList } from '#ui/attempt/start/left-list.tsx';
import { StartLayout } from '#ui/attempt/start/start-layout.tsx';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Fold, PromptView } from '#ui/prompt/prompt-view.tsx';
import { ConceptsFold } from '#ui/prose/concept-list.tsx';
import { incidentInSentence } from '#ui/prose/incident-name.ts';
import { NextStepNote } from '#ui/standing/next-step-note.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import { howItEnded } from './how-it-ended.ts';
import { forfeitWarning, isSpent } from './key-words.ts';
import { mayStart, StartForm } from './start-form.tsx';
import type { AnalysisState } from './use-analysis-attempt.ts';
import { useAnalysisStart } from './use-analysis-start.ts';

interface StartPageProps {
  page: AnalysisDeskProps;
  state: AnalysisState;
}

export function StartPage({ page, state }: StartPageProps) {
  const { hints } = page;
  const start = useAnalysisStart(page, state);
  return (
    <StartLayout
      person={page.person}
      kataLine={page.kataLine}
      title={<bdi className="wrap-anywhere">{page.incident.title}</bdi>}
      notes={
        <>
          <Notes page={page} />
          <LeftList behind={start.behind} attempts={page.attempts} />
        </>
      }
      attempt={page.about ? 'Continue, or start a clock' : nextAttemptName(page.latest)}
      form={<StartForm page={page} start={start} />}
    >
      {page.opening}
      <section className="start-sheet" aria-label="Task">
        <PromptView parts={page.prompt} wide lead={{ title: 'Incident', body: page.facts }}>
          {page.sources}
          <ConceptsFold />
          <Fold title="Hints" inside="from vague to specific, one at a time" className="print:not-has-[li]:hidden">
            <Hints hints={hints} note={null} />
          </Fold>
        </PromptView>
      </section>
    </StartLayout>
  );
}

function Notes({ page }: { page: AnalysisDeskProps }) {
  const { kata, elsewhere, step, countsAlready } = page;
  const [last] = page.attempts;
  const forfeit = forfeitWarning(page);
  const mayStillCount = last?.mode === 'timed' && ['waiting', 'returned'].includes(page.submitted?.state.kind ?? '');
  const withoutPoints = page.grades.filter(({ cohortId }) => page.withoutPoints.includes(cohortId));
  return (
    <>
      <Grades grades={page.grades} />
      {page.about && (
        <p className="note mt-4 block">
          <b>Your practice is open.</b> Go{' '}
          <Link href={`/katas/${kata.slug}/${page.incident.slug}`}>back to your text</Link>, or{' '}
          <Link href={`/katas/${kata.slug}#incidents`}>choose another incident</Link>: your text is kept.
        </p>
      )}
      {last && !page.about && <LastAttempt last={last} submitted={page.submitted} />}
      {step && <NextStepNote step={step} primary={countsAlready} className="mt-4" />}
      {elsewhere?.incident && (
        <p className="note mt-4 flex-wrap items-center">
          <span className="grow">
            <b>Your analysis of {incidentInSentence(elsewhere.incident, page.titles)} is still open.</b>{' '}
            {mayStart(page) && 'Starting here ends that practice, and keeps its text.'}
          </span>
          <Link className={buttonClass()} href={`/katas/${kata.slug}/${elsewhere.incident}`}>
            Continue attempt
          </Link>
        </p>
      )}
      {withoutPoints.length > 0 && page.closed === null && (
        <p className="note note-ochre mt-4">
          <span className="wrap-anywhere">
            This incident goes towards the completion standard, but earns no points in{' '}
            {listedNames([...new Set(withoutPoints.map(({ cohort }) => cohort ?? 'your course'))])}.{' '}
            <Link href={`/katas/${kata.slug}#incidents`}>See which incidents do</Link>.
          </span>
        </p>
      )}
      {forfeit && page.closed === null && (
        <p className="note note-ochre mt-4 block wrap-anywhere">
          {forfeit} <Link href={`/katas/${kata.slug}#incidents`}>Choose another incident</Link>.
        </p>
      )}
      {isSpent(page) && !mayStillCount && (
        <p className="note mt-4 block">
          You’ve seen this incident’s model answers, so a new analysis of it is only for practice. For the completion
          standard, <Link href={`/katas/${kata.slug}#incidents`}>analyse another incident</Link>.
        </p>
      )}
      {countsAlready && !isSpent(page) && !forfeit && page.closed === null && (
        <p className="note mt-4">
          You’ve already analysed this incident. You can do it again, but the completion standard needs two different
          incidents.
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
