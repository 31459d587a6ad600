'use client';
/** Which step the task pane shows. */
import { useState } from 'react';
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import type { TextsByLanguage } from '../props/workbench-props.ts';

type Row = Pick<SubmissionRow, 'attempt' | 'language' | 'outcome' | 'steps'>;

/** Indices of steps. */
export interface LessonPlace {
  /** The furthest that the learner has reached, or the number of steps once all pass. */
  current: number;
  /** An earlier one that no longer passes. Going back to its text alone could make them undo later steps. */
  broken: number | null;
}

/** `submissions` are newest first. One that ran no step, such as a syntax error, moves nothing. */
export function placeInLesson(
  submissions: readonly Row[],
  attempt: string | undefined,
  language: Language,
  count: number,
): LessonPlace {
  const judged = submissions.filter((one) => one.language === language && (one.outcome === 'passed' || one.steps));
  const [last] = judged;
  // A learner who returns after a pass wants to write it again. Otherwise practice goes on with the earlier code.
  if (!last?.steps) return { current: last && last.attempt === attempt ? count : 0, broken: null };
  const end = judged.findIndex((one) => !one.steps || one.attempt !== last.attempt);
  const reached = judged.slice(0, end === -1 ? undefined : end).map(({ steps }) => steps!.passed);
  // An own kata's steps may have changed since.
  const current = Math.min(Math.max(...reached), count - 1);
  return { current, broken: last.steps.passed < current ? last.steps.passed : null };
}

/** `isUnderWay` is false outside practice, and once all steps pass. */
export function useLesson(
  attempt: string | undefined,
  submissions: readonly SubmissionRow[],
  { language, source }: { language: Language; source: string | undefined },
  texts: TextsByLanguage,
): LessonPlace & { isUnderWay: boolean } {
  /** By language: the newest submission when the editor last held the starter, as after a reset. */
  const [resets, setResets] = useState<Partial<Record<Language, string>>>({});
  const newest = submissions[0]?.id;
  if (source === texts[language]?.starters[language] && resets[language] !== newest)
    setResets({ ...resets, [language]: newest });
  const reset = submissions.findIndex(({ id }) => id === resets[language]);
  const count = Object.values(texts)[0]?.rendered?.steps.length ?? 0;
  const place = placeInLesson(reset === -1 ? submissions : submissions.slice(0, reset), attempt, language, count);
  return { ...place, isUnderWay: count > 0 && place.current < count };
}
