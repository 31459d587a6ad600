'use client';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { examWords } from './exam-words.ts';
import { useDateWords } from './use-date-words.ts';

/** "Exam: 40 points, 30 minutes. It is open now, and closes today, 11:00." Nothing for homework. */
export function ExamLine({ grade, prefix }: { grade: OwnGrade; prefix?: string }) {
  const wordsOf = useDateWords();
  const { exam } = grade;
  if (exam === null) return null;
  const { lead, rest } = examWords({ ...grade, exam }, wordsOf, prefix);
  return (
    <span className="wrap-anywhere">
      <b>{lead}</b> {rest}
    </span>
  );
}
