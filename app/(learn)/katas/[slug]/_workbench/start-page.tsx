'use client';
/** A kata's page while no attempt is open: the prompt to read, how the last attempt ended, and the form to start. */
import { useRef, type ReactNode } from 'react';
import { openPointsOf } from '#app/(learn)/_course/at-stake.ts';
import { LockedStart } from '#app/(learn)/_course/locked-start.tsx';
import { Stakes } from '#app/(learn)/_course/stakes.tsx';
import type { Language } from '#contract/language/languages.ts';
import { HiddenPrompt } from '#ui/attempt/hidden-prompt.tsx';
import { Hints, type HintsHandle } from '#ui/attempt/hints/hints.tsx';
import { attemptName, nextAttemptName } from '#ui/attempt/mode-words.ts';
import { LeftList } from '#ui/attempt/start/left-list.tsx';
import { StartLayout } from '#ui/attempt/start/start-layout.tsx';
import { useStart } from '#ui/attempt/start/use-start.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Fold, PromptView } from '#ui/prompt/prompt-view.tsx';
import { usePlaces } from '#ui/prompt/use-places.ts';
import { NextStepNote } from '#ui/standing/next-step-note.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { BackToCourse } from './exam/back-to-course.tsx';
import { endSentence, passedSentence } from './props/result.ts';
import type { RenderedTexts, WorkbenchProps } from './props/workbench-props.ts';
import { StartPanel } from './start-panel.tsx';
import type { WorkbenchState } from './use-workbench.ts';

interface StartPageProps {
  page: WorkbenchProps;
  workbench: WorkbenchState;
  /** Null while they are hidden. */
  texts: RenderedTexts | null;
  /** The verdict pane. */
  verdict: ReactNode;
  onLanguage(language: Language): void;
}

export function StartPage({ page, workbench, texts, verdict, onLanguage }: StartPageProps) {
  const { kata, attempts, onward, asked, stakes } = page;
  const start = useStart(page.account, attempts, workbench.controls, page.actions);
  // After an exam, its result comes before anything that the standard asks for.
  const afterExam = attempts[0]?.examKind !== undefined;
  // A link that asks for a mode has already chosen the next step.
  const step = asked.mode === null && !afterExam ? onward?.step : null;
  // The filled button stays with the form while this kata's points need another attempt.
  const leadsOn = Boolean(step && attempts[0]?.passed && onward?.solutions) && openPointsOf(stakes) === 'none';
  return (
    <StartLayout
      person={page.person}
      kata={kata}
      title={<WithCode>{texts?.prompt.title ?? kata.title}</WithCode>}
      notes={
        <>
          {page.teaches && !onward?.solutions && (
            <p className="mt-2 text-ink-2">
              As an instructor, you can <Link href={`/katas/${kata.slug}/passed`}>see the solutions</Link> without a
              pass.
            </p>
          )}
          {afterExam && <LastExam page={page} />}
          <Stakes stakes={stakes} afterPass={attempts.some(({ passed }) => passed !== null)} />
          {!afterExam && <LastAttempt page={page} onOvertime={workbench.continueInOvertime} />}
          {step && <NextStepNote step={step} primary={leadsOn} className="mt-4" />}
          <LeftList behind={start.behind} attempts={attempts} />
        </>
      }
      attempt={nextAttemptName(attempts[0])}
      form={
        page.terms.lock ? (
          <LockedStart lock={page.terms.lock} />
        ) : (
          <StartPanel
            page={page}
            start={start}
            onLanguage={onLanguage}
            starting={workbench.controls.starting}
            plain={leadsOn || afterExam}
          />
        )
      }
    >
      {workbench.jobs.submission.followed && (
        <Fold title="Verdict" inside="and your other submissions" className="start-verdict" open={page.verdictFirst}>
          {verdict}
        </Fold>
      )}
      <section className="start-sheet" aria-label="Prompt">
        {texts ? <Texts texts={texts} /> : <HiddenPrompt kata={kata} />}
      </section>
    </StartLayout>
  );
}

function Texts({ texts }: { texts: RenderedTexts }) {
  const hints = useRef<HintsHandle>(null);
  usePlaces(hints);
  return (
    <PromptView
      parts={texts.prompt}
      wide
      finePrintNote="You can start without it. When a rule breaks, the verdict links to its sentence."
    >
      <Fold title="Contract" inside="the types and signatures that your code must match">
        <div className="contract">{texts.contract}</div>
      </Fold>
      <Fold title="Hints" inside="from vague to specific, one at a time" className="print:not-has-[li]:hidden">
        <Hints ref={hints} hints={texts.hints} note={null} />
      </Fold>
    </PromptView>
  );
}

function LastExam({ page: { kata, attempts, onward, trial } }: { page: WorkbenchProps }) {
  const { state, draftSubmitted, submissions, examKind, passed } = attempts[0]!;
  const end = state.kind === 'ended' ? state.end : 'open';
  return (
    <p className="note mt-4 block" data-last={end}>
      <b>
        {examKind === 'trial'
          ? 'Your trial is over, and has no grade.'
          : 'Your exam is over, and the site is open again.'}
      </b>{' '}
      {end === 'expired' &&
        `Time ran out${draftSubmitted ? ', and the last draft that arrived in time was submitted' : ''}. `}
      {submissions === 0 && 'No code was submitted. '}
      {end === 'expired' &&
        !passed &&
        !trial &&
        'If an outage cost you time, tell your instructor, who can reopen the exam with your work. '}
      {trial ? (
        <BackToCourse cohortId={trial.cohort.id} />
      ) : (
        // An exam without a pass may yet be reopened.
        passed && onward?.solutions && <Link href={`/katas/${kata.slug}/passed#solutions`}>See other solutions</Link>
      )}
    </p>
  );
}

/** `onOvertime` continues an expired attempt. It is null if there is none. */
function LastAttempt({ page, onOvertime }: { page: WorkbenchProps; onOvertime: (() => void) | null }) {
  const { kata, attempts, onward } = page;
  const [last] = attempts;
  if (last === undefined) return null;
  return (
    <div className="note mt-4 flex-wrap items-center" data-last={last.state.kind === 'ended' ? last.state.end : 'open'}>
      <span className="grow basis-64">
        <b>{attemptName(last)}.</b> {endSentence(last)} {passedSentence(last, attempts)} {onward?.shortfall}{' '}
        {onward?.solutions && <Link href={`/katas/${kata.slug}/passed#solutions`}>See other solutions</Link>}
      </span>
      {onOvertime && (
        // Before the scripts load, the form asks for the same through the address.
        <form
          onSubmit={(event) => {
            event.preventDefault();
            onOvertime();
          }}
        >
          <input type="hidden" name="start" value="overtime" />
          <Button type="submit">Continue in overtime{openPointsOf(page.stakes) !== 'none' && ' (no points)'}</Button>
        </form>
      )}
    </div>
  );
}
