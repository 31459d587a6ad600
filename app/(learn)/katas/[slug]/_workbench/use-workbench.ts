'use client';
/** The workbench's state: the attempt, the solution in its editor, and the jobs sent to the judge. */
import { useState, type RefObject } from 'react';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import { isFromMemory, timingOf } from '#ui/attempt/page-attempt.ts';
import { focusMain, useArrivalFocus, useEndFocus } from '#ui/browser/use-arrival-focus.ts';
import { useAttempt } from '#ui/attempt/use-attempt.ts';
import { useDeadlineSaves } from '#ui/attempt/use-countdown.ts';
import { useHintNotes } from '#ui/attempt/hints/use-hint-notes.ts';
import { lacksArgument } from './lacks-argument.ts';
import { useRemarks } from './jobs/use-followed-submission.ts';
import { useJobs } from './jobs/use-jobs.ts';
import { useRunHere } from './jobs/use-run-here.ts';
import { useSolution } from './editor/use-solution.ts';
import { useKeptTexts } from './texts/use-texts.tsx';
import type { WorkbenchProps } from './props/workbench-props.ts';

export function useBench(props: WorkbenchProps, arrivals: RefObject<number>) {
  const { account, kata, actions, asked, attempt: given } = props;
  // If the attempt expired before the page opened, the learner must ask to continue in overtime.
  const [mayContinue, setMayContinue] = useState(given?.state.kind !== 'ended' || asked.overtime);
  const [told, setTold] = useState<AttemptNews | null>(null);
  const onAttempt = (news: AttemptNews) => {
    setTold(news);
    // The same applies if it expired before the editor opened, even though a stale page shows it as open.
    if (!solution.isOpen && news.state.kind === 'ended' && given?.state.kind !== 'ended')
      setMayContinue(asked.overtime);
  };
  const texts = useKeptTexts(props.texts);
  const solution = useSolution({
    owner: { account, attempt: given?.id ?? '' },
    kata,
    server: given?.draft ?? null,
    work: props.work,
    materials: texts,
    pasteOff: given !== null && isFromMemory(given),
    onAttempt,
  });
  const { draft } = solution;
  const controls = useAttempt({
    kata: kata.slug,
    given,
    told,
    actions,
    onNews: (news) => void draft.follow(news.draft),
  });
  const { attempt, phase, clock } = controls;
  const jobs = useJobs(props, useRunHere(kata, attempt?.mode, solution));
  useRemarks(solution, jobs.submission.followed);
  useDeadlineSaves(attempt && timingOf(attempt), clock, () => void draft.keeper?.flush());

  const isWorking = attempt !== null && phase !== 'over' && mayContinue;
  const focusWork = () => (isWorking ? solution.editor.current?.focus() : focusMain());
  useArrivalFocus(arrivals, solution.ready || !isWorking, focusWork);
  useEndFocus(isWorking);
  const hintNotes = useHintNotes(account, attempt, actions.openHint);
  const row = props.attempts.find(({ id }) => id === attempt?.id) ?? null;
  const passed = row?.passed != null;
  return {
    texts,
    solution,
    controls,
    jobs,
    /** Null while the start page replaces the desk. */
    active: isWorking ? { attempt, clock, kept: draft.kept } : null,
    hintNotes: isWorking ? hintNotes : null,
    /** The attempt's row in the history. */
    row,
    passed,
    /** It only remains to choose Finish. In overtime it is too late for a missing argument. */
    finished: passed && (phase !== 'open' || !lacksArgument(kata, solution.prose)),
    continueInOvertime: phase === 'overtime' ? () => setMayContinue(true) : null,
  };
}

export type BenchState = ReturnType<typeof useBench>;
