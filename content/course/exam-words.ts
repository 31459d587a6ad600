/** Names how far an exam's grade has got, alike on a cohort's board and a learner's page. Pure, and shared with the browser. */
import type { ExamBasis } from './exam-credit.ts';
import type { Grade } from './grade.ts';

export const notStarted = 'not started';

/** Whether a title begins with the word “Exam”, as the default does, and so needs no prefix to say what it is. */
export const saysExam = (title: string): boolean => /^exam(?!\p{L})/iu.test(title);

export function examWords({ state, sitting }: ExamBasis, { pending }: Pick<Grade, 'pending'>): string {
  if (pending === 'verdict') return 'being judged';
  if (pending === 'our-error') return 'judge’s error';
  switch (state) {
    case 'upcoming':
    case 'due':
      return sitting === null ? notStarted : 'resit to come';
    case 'running':
      return 'writing';
    case 'sat':
      return sitting === 1 ? 'sat' : 'resat';
    case 'missed':
      return 'absent';
  }
}

/** Whether an assignment's title gives its kata away. */
export const namesKata = (title: string, kata: { title: string; shortTitle: string }): boolean =>
  [kata.title, kata.shortTitle].some((name) => title.toLowerCase().includes(name.toLowerCase()));
