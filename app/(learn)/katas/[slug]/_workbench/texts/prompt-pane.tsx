'use client';
/** The task, the contract and the hints, or in practice the current step first. A verdict's links lead here. */
import { useRef, useState, type ReactNode, type Ref } from 'react';
import { flushSync } from 'react-dom';
import type { Kata } from '#content/kata-definition/kata.ts';
import { HiddenPrompt } from '#ui/attempt/hidden-prompt.tsx';
import { Hints, StepHints, type HintsHandle } from '#ui/attempt/hints/hints.tsx';
import type { HintNotes } from '#ui/attempt/hints/use-hint-notes.ts';
import { Link } from '#ui/controls/link.tsx';
import { Tabs } from '#ui/controls/tabs.tsx';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { usePlaces } from '#ui/prompt/use-places.ts';
import type { RenderedTexts } from '../props/workbench-props.ts';
import { EarlierStep, StepView } from './step-view.tsx';
import type { LessonState } from './use-lesson.ts';

interface PromptPaneProps {
  /** Null while they are hidden, in which case the server doesn't send them. */
  shown: RenderedTexts | null;
  /** It counts only if the texts have steps. */
  lesson: LessonState;
  contract: ReactNode;
  /** Stands above the task. */
  taskNote: ReactNode;
  /** Records opened hints. Null if no attempt is open. */
  note: HintNotes | null;
  kata: Kata;
  /** Whether the hints end with a link to the solutions. */
  solutions: boolean;
  inExam: boolean;
  /** Brings this pane to the front of a small window before it returns. */
  onShow(): void;
  bodyRef: Ref<HTMLDivElement>;
}

type TabName = 'step' | 'prompt' | 'contract' | 'hints';

export function PromptPane(props: PromptPaneProps) {
  const { shown, lesson, contract, taskNote, note, kata, solutions, inExam, onShow, bodyRef } = props;
  const steps = shown?.steps ?? [];
  const step = lesson.current;
  const isLesson = steps.length > 0;
  const [selected, select] = useTab(isLesson, step);
  const hints = useRef<HintsHandle>(null);
  const [earlier, readEarlier] = useEarlierStep(step);
  usePlaces(hints, (place) => {
    const { kind } = place;
    const ofStep = isLesson ? 'step' : kind === 'hint' ? 'hints' : 'prompt';
    flushSync(() => {
      select(kind === 'rule' ? 'prompt' : ofStep);
      readEarlier(place.kind === 'step' ? place.step : undefined);
      // A small window's verdict has shown what to look at already, so its link leads on to the recipe.
      if (place.kind === 'step' && place.step === undefined && earlier === null) lesson.setRecipeOpen(true);
    });
    onShow();
  });
  const offered = shown?.hints ?? [];
  const toSolutions = solutions && (
    <p className="mt-4 border-t border-line pt-4 text-13 text-ink-2">
      Still stuck? <Link href={`/katas/${kata.slug}/passed#solutions`}>See the solutions</Link>
    </p>
  );
  const task = shown === null ? <HiddenPrompt kata={kata} inExam={inExam} /> : <PromptView parts={shown.prompt} />;
  const ofStep = (
    <StepHints key={step} ref={hints} hints={offered} first={steps[step]?.hint ?? 1} note={note} warns={step === 0}>
      {toSolutions}
    </StepHints>
  );
  const firstTab = {
    name: isLesson ? 'step' : 'prompt',
    label: isLesson ? 'Step' : 'Task',
    kept: true,
    panel: (
      <>
        {shown && taskNote}
        {earlier !== null && <EarlierStep steps={steps} number={earlier} current={step} />}
        {isLesson ? <StepView steps={steps} {...lesson} hints={ofStep} hidden={earlier !== null} /> : task}
      </>
    ),
  } as const;
  const hintsTab = {
    name: 'hints',
    label: 'Hints',
    count: offered.length,
    panel: (
      <>
        <Hints ref={hints} hints={offered} note={note} />
        {toSolutions}
      </>
    ),
  } as const;
  const hasHintsTab = !isLesson && (offered.length > 0 || (solutions && !kata.own));
  return (
    <section className="pane h-full" aria-label="Task">
      <Tabs
        label="About this kata"
        selected={selected}
        onSelect={select}
        bodyRef={bodyRef}
        tabs={[
          firstTab,
          { name: 'contract', label: 'Contract', panel: <div className="contract">{contract}</div>, kept: true },
          ...(isLesson ? [{ name: 'prompt' as const, label: 'Whole task', panel: task, kept: true }] : []),
          ...(hasHintsTab ? [hintsTab] : []),
        ]}
        foot={
          kata.source !== undefined && (
            <p className="pane-foot">
              <span className="truncate">
                Source: <bdi>{kata.source}</bdi>
              </span>
            </p>
          )
        }
      />
    </section>
  );
}

/** The earlier step that the learner is reading, counted from 1. A new step ends that. */
function useEarlierStep(current: number): [number | null, (step: number | undefined) => void] {
  const [asked, ask] = useState<{ step: number; at: number } | null>(null);
  return [
    asked?.at === current ? asked.step : null,
    (step) => ask(step !== undefined && step <= current ? { step, at: current } : null),
  ];
}

/** A new step comes to the front, unless the learner prefers to read the whole task. */
function useTab(isLesson: boolean, step: number): [TabName, (name: TabName) => void] {
  const [chosen, choose] = useState<{ name: TabName; at: number } | null>(null);
  const stands = chosen && (!isLesson || chosen.at === step || chosen.name === 'prompt');
  return [stands ? chosen.name : isLesson ? 'step' : 'prompt', (name) => choose({ name, at: step })];
}
