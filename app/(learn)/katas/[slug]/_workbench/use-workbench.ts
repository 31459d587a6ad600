'use client';
/** The workbench's state: the attempt, the solution in its editor, and the jobs sent to the judge. */
import { useEffect, useRef, useState, type RefObject } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { checkArgument } from '#content/prose/argument.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import { useHintNotes } from '#ui/attempt/hints/use-hint-notes.ts';
import { isFromMemory, type PageAttempt } from '#ui/attempt/page-attempt.ts';
import { useAttempt } from '#ui/attempt/use-attempt.ts';
import { focusMain, useArrivalFocus, useEndFocus } from '#ui/browser/use-arrival-focus.ts';
import { useDraft, type EditorDraft } from '#ui/draft/use-draft.ts';
import { useSolution, argumentOf, type Solution } from './editor/use-solution.ts';
import { useTimeUp } from './exam/use-time-up.ts';
import { useRemarks } from './jobs/use-followed-submission.ts';
import { useJobs } from './jobs/use-jobs.ts';
import { useRunHere } from './jobs/use-run-here.ts';
import type { WorkbenchProps } from './props/workbench-props.ts';
import { useLesson } from './texts/use-lesson.ts';
import { useKeptTexts } from './texts/use-texts.tsx';

export function useWorkbench(props: WorkbenchProps, arrivals: RefObject<number>) {
  const { account, kata, actions, asked, attempt: given } = props;
  const texts = useKeptTexts(props.texts);
  const rendered = { server: given?.draft ?? null, work: props.work };
  const draft = useDraft({ account, attempt: given?.id ?? '' }, rendered);
  const controls = useAttempt(kata.slug, given, draft, actions);
  const { attempt, phase, clock } = controls;
  const inExam = Boolean(given?.exam);
  const timeUp = useTimeUp(attempt, clock);
  const examIsOver = inExam && (timeUp || phase === 'over');
  const solution = useSolution(draft, {
    kata,
    rendered,
    materials: texts,
    fromMemory: given && isFromMemory(given) ? given.id : null,
    readOnly: examIsOver,
  });
  const jobs = useJobs(props, useRunHere(kata, attempt?.mode, solution), phase === 'over');
  useRemarks(solution, jobs.submission.followed);
  const lesson = useLesson({ ...props, texts }, jobs, solution);

  const cameLate = useCameLate(given, draft);
  const [wantsOvertime, setWantsOvertime] = useState(asked.overtime);
  // An exam's page carries too little for a start page, so its desk stays until the server sends the result.
  const isWorking = attempt !== null && !props.about && (inExam || (phase !== 'over' && (!cameLate || wantsOvertime)));
  const focusWork = () => (isWorking ? solution.editor?.focus() : focusMain());
  useArrivalFocus(arrivals, solution.ready || !isWorking, focusWork);
  useEndFocus(isWorking);
  useReturnFocus(isWorking, solution);
  const hintNotes = useHintNotes(account, attempt, actions.openHint);
  const row = props.attempts.find(({ id }) => id === attempt?.id) ?? null;
  const underClock = inExam || (phase === 'open' && attempt?.mode !== 'practice');
  const passed = row?.passed != null;
  return {
    texts,
    solution,
    controls,
    jobs,
    lesson,
    /** Null while the start page replaces the desk. */
    active: isWorking ? { attempt, clock, draft } : null,
    hintNotes: isWorking ? hintNotes : null,
    /** The attempt's row in the history. */
    row,
    passed,
    underClock,
    /** The kata's page, which starts another attempt. A running clock must end first. */
    aboutHref: underClock ? undefined : `/katas/${kata.slug}?about`,
    timeUp,
    /** The desk still shows the exam, but takes no more work. */
    examIsOver,
    /** It only remains to choose Finish. In overtime it is too late for a missing argument. */
    finished: passed && (phase !== 'open' || !lacksArgument(kata, solution.prose)),
    continueInOvertime: phase === 'overtime' ? () => setWantsOvertime(true) : null,
  };
}

/**
 * Whether the attempt ended before the learner could type, so that they must ask to continue in overtime. A stale page
 * still shows such an attempt as open, and only its draft knows better.
 */
function useCameLate(given: PageAttempt | null, { told }: EditorDraft): boolean {
  const shownEnded = given?.state.kind === 'ended';
  const [cameLate, setCameLate] = useState(shownEnded);
  const [seen, setSeen] = useState(told);
  if (told !== seen) {
    setSeen(told);
    if (told?.beforeTyping && told.news.state.kind === 'ended' && !shownEnded) setCameLate(true);
  }
  return cameLate;
}

/** Focuses the editor when the learner returns to the same attempt from the kata's page. */
function useReturnFocus(isWorking: boolean, { ready, editor }: Solution): void {
  const wasAway = useRef(false);
  useEffect(() => {
    if (!isWorking) wasAway.current = true;
    else if (ready && wasAway.current) {
      wasAway.current = false;
      if (document.activeElement === document.body) editor?.focus();
    }
  }, [isWorking, ready, editor]);
}

export type WorkbenchState = ReturnType<typeof useWorkbench>;

/** Whether the kata requires an argument that isn't ready. Ending the attempt then would waste a pass. */
const lacksArgument = (kata: Kata, prose: Prose | null): boolean =>
  kata.prose === 'argument' && checkArgument({ argument: argumentOf(prose) }).kind !== 'ready';
