/** A learner's result in each set kata, as the gradebook and their page show it. Pure. */
import { findKata } from '#content/catalogue.ts';
import { creditsOf, duePartsOf, latenessOf, type Credit, type Due, type Lateness } from '#content/course/credit.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { CohortCourse } from '../assignment/read-course.ts';

export interface Grade extends Due, Pick<Credit, 'kata' | 'points' | 'metMs'> {
  /**
   * `in-review` and `returned`: everything was submitted, but a text is not accepted. `no-sentence`: only the kata's
   * sentence is missing.
   */
  state: 'met' | 'in-review' | 'returned' | 'no-sentence' | 'open';
  /** When all that the due date covers was submitted, accepted or not, in ms since 1970. Null while some is missing. */
  submittedMs: number | null;
  lateness: Lateness;
}

/** One grade per set kata, in the course's order. `work` must be as a cohort counts them. */
export function gradesOf(accountId: string, work: readonly WorkItem[], course: CohortCourse, nowMs: number): Grade[] {
  return creditsOf(work, course).map((credit) => {
    const { kata, points, metMs } = credit;
    const [parts, due] = [duePartsOf(credit, course), course.dueOf(accountId, kata)];
    const lastMs = Math.max(...parts.map((part) => (part.kind === 'open' ? Infinity : part.atMs)));
    return {
      ...{ kata, points, metMs, ...due },
      state: stateOf(credit),
      submittedMs: lastMs < Infinity ? lastMs : null,
      lateness: latenessOf(parts, due, nowMs),
    };
  });
}

function stateOf({ work, sentence, metMs }: Credit): Grade['state'] {
  if (metMs !== null) return 'met';
  if (work.kind === 'open') return 'open';
  if (sentence?.kind === 'open') return 'no-sentence';
  return work.kind === 'returned' || sentence?.kind === 'returned' ? 'returned' : 'in-review';
}

export const titleOf = ({ kata }: { kata: string }): string => findKata(kata)!.title;
