'use client';
import type { ExamStake } from '#server/cohorts/assignment/exam-stake.ts';
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import { examWords } from './exam-words.ts';
import { useDateWords } from './use-date-words.ts';

/** "Exam: 40 points, 30 minutes. It is open now, and closes today, 11:00." */
export function ExamLine({ stake, exam }: { stake: Stake; exam: ExamStake }) {
  const { lead, rest } = examWords(stake, exam, useDateWords());
  return (
    <span className="wrap-anywhere" data-exam={exam.state}>
      <b>{lead}</b> {rest}
    </span>
  );
}
