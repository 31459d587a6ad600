import { grouped } from '#contract/text/counted.ts';
import type { SentCourse } from '#server/summaries/sent-grades/queries.ts';

const states = ['sent', 'waiting', 'refused', 'overridden'] as const;

/** "580 sent, 2 refused". */
export const sentWords = (course: SentCourse): string =>
  states.flatMap((state) => (course[state] > 0 ? `${grouped(course[state])} ${state}` : [])).join(', ') || 'none yet';
