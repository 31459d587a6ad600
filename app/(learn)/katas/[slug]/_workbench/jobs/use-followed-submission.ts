'use client';
/** Connects the shown submission to the URL and the editor's markers. */
import { useEffect } from 'react';
import type { SubmissionState } from '#contract/job/progress.ts';
import { showsUnwritten } from '#contract/verdict/lesson.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import type { Followed } from '#ui/job/job.ts';
import { compareLines } from '#ui/text/line-difference.ts';
import { markerOf } from '#ui/verdict/words.ts';
import type { Solution } from '../editor/use-solution.ts';
import type { ShownSubmission } from '../props/select-shown.ts';

/** Follows the URL: each server response says which submission to show. */
export function useShownSubmission(
  { shown, named }: { shown: ShownSubmission | null; named: boolean },
  show: (followed: ShownSubmission, named: boolean) => void,
): void {
  useEffect(() => {
    if (shown) show(shown, named);
  }, [shown, named, show]);
}

/** Marks the line that a verdict points to, if that line still exists. Monaco then moves the marker with the text. */
export function useRemarks({ editor, ready, language }: Solution, followed: Followed<SubmissionState> | null): void {
  const done = followed?.state.kind === 'done' ? followed : null;
  useEffect(() => {
    if (!ready || !editor) return;
    editor.clearRemarks();
    if (done?.state.kind !== 'done' || done.subject.language !== language) return;
    const { subject, state } = done;
    const verdict = asLesson(state.verdict);
    const marker = markerOf(verdict);
    if (!marker || (verdict.kind === 'failed' && showsUnwritten(state.verdict, state.lesson))) return;
    const line = compareLines(subject.source, editor.source(language) ?? '').lineNow(marker.line);
    if (line !== null) editor.remark([{ ...marker, line }]);
  }, [editor, ready, language, done]);
}
