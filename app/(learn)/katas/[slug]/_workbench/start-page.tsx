'use client';
/** A kata's page outside the workbench: how the last attempt ended, the opening, the task, and the form to start. */
import { useRef, type ReactNode } from 'react';
import { openPointsOf } from '#app/(learn)/_course/open-points.ts';
import { LockedStart } from '#app/(learn)/_course/locked-start.tsx';
import { Grades } from '#app/(learn)/_course/grades.tsx';
import type { Language } from '#contract/language/languages.ts';
import { HiddenPrompt } from '#ui/attempt/hidden-prompt.tsx';
import { Hints, type HintsHandle } from '#ui/attempt/hints/hints.tsx';
import { nextAttemptName } from '#ui/attempt/mode-words.ts';
import { LeftList } from '#ui/attempt/start/left-list.tsx';
import { StartLayout } from '#ui/attempt/start/start-layout.tsx';
import { OpeningFold } from '#ui/opening/opening-frame.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Fold, PromptView } from '#ui/prompt/prompt-view.tsx';
import { usePlaces } from '#ui/prompt/use-places.ts';
import { argumentForfeitWords } from '#ui/prose/review/forfeit-words.ts';
import { NextStepNote } from '#ui/standing/next-step-note.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';
import { LastAttempt, LastExam, OpenPractice } from './last-attempt.tsx';
import { useSavedStart } from './use-saved-start.ts';
import type { RenderedTexts, WorkbenchProps } from './props/workbench-props.ts';
import { landsOnTask } from './props/start-defaults.ts';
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
  const { kata, attempts, onward, asked, grades, opening } = page;
  const start = useSavedStart(page, workbench);
  // After an exam, its result comes before anything that the standard asks for.
  const afterExam = attempts[0]?.examKind !== undefined;
  // A link that asks for a mode has already chosen the next step.
  const step = asked.mode === null && !afterExam && !start.continues ? onward?.step : null;
  // The filled button stays with the form while this kata's points need another attempt.
  const leadsOn = Boolean(step && attempts[0]?.passed && onward?.solutions) && openPointsOf(grades) === 'none';
  // The page leads with either the opening or the task, and folds the other.
  const brief = Boolean(opening) && !landsOnTask(page);
  const task = (
    <section className={brief ? undefined : 'start-sheet'} aria-label="Task">
      {texts ? <Texts texts={texts} /> : <HiddenPrompt kata={kata} />}
    </section>
  );
  return (
    <StartLayout
      person={page.person}
      kataLine={page.kataLine}
      title={<AuthorText>{texts?.prompt.title || kata.title}</AuthorText>}
      notes={
        <>
          {page.teaches && !onward?.solutions && (
            <p className="mt-2 text-ink-2">
              As an instructor, you can <Link href={`/katas/${kata.slug}/passed`}>see the solutions</Link> without a
              pass.
            </p>
          )}
          {afterExam && <LastExam page={page} />}
          <Grades grades={grades} afterPass={attempts.some(({ passed }) => passed !== null)} />
          {page.argumentIsForfeit && <p className="note note-ochre mt-4">{argumentForfeitWords}</p>}
          {start.continues && <OpenPractice page={page} />}
          {!afterExam && !start.continues && <LastAttempt page={page} onOvertime={workbench.continueInOvertime} />}
          {step && <NextStepNote step={step} primary={leadsOn} className="mt-4" />}
          <LeftList behind={start.behind} attempts={attempts} />
        </>
      }
      opening={brief && opening}
      attempt={start.continues ? 'Continue, or start afresh' : nextAttemptName(attempts[0])}
      form={
        kata.own?.withdrawn ? (
          <p className="mt-2 text-13 text-ink-2">
            This kata has been withdrawn, so it takes no new attempts. Your work and your points are kept.
          </p>
        ) : page.conditions.lock ? (
          <LockedStart lock={page.conditions.lock} />
        ) : (
          <StartPanel page={page} start={start} onLanguage={onLanguage} plain={leadsOn || afterExam} brief={brief} />
        )
      }
    >
      {workbench.jobs.submission.followed && !start.continues && (
        <Fold title="Verdict" inside="and your other submissions" className="start-verdict" open={page.verdictFirst}>
          {verdict}
        </Fold>
      )}
      {!brief && opening && <OpeningFold>{opening}</OpeningFold>}
      {brief ? (
        <Fold title="The whole task" inside="with contract and hints" className="start-sheet">
          {task}
        </Fold>
      ) : (
        task
      )}
    </StartLayout>
  );
}

function Texts({ texts }: { texts: RenderedTexts }) {
  const hints = useRef<HintsHandle>(null);
  usePlaces(hints);
  return (
    <PromptView parts={texts.prompt} wide>
      <Fold title="Contract" inside="the types and signatures that your code must match">
        <div className="contract">{texts.contract}</div>
      </Fold>
      <Fold title="Hints" inside="from vague to specific, one at a time" className="print:not-has-[li]:hidden">
        <Hints ref={hints} hints={texts.hints} note={null} />
      </Fold>
    </PromptView>
  );
}
