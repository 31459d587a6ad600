import type { Mode } from '#contract/attempt/attempt.ts';
import type { ExamKind } from '#contract/teaching/exam-kind.ts';
import { modeNames } from '../attempt/mode-words.ts';

const examNames: Record<ExamKind, string> = { exam: 'Exam', resit: 'Resit', trial: 'Exam trial' };

/** "Timed", "Exam", "Resit from memory" */
export function modeName(mode: Mode, exam: ExamKind | undefined): string {
  if (exam === undefined) return modeNames[mode];
  return mode === 'from-memory' ? `${examNames[exam]} from memory` : examNames[exam];
}
