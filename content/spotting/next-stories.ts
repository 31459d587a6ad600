/** Chooses the drill's next stories by replaying the answers so far. It stores no cards and uses no randomness. */
import { dayMs } from '#contract/time-units.ts';
import { repetition, type Repetition } from '../standing/repetition.ts';
import { introduction } from './introduction.ts';
import { stories } from './stories/stories.ts';

/** The parts of an answer that repetition needs. */
export interface SpottingAnswer {
  /** The story's id. */
  story: string;
  right: boolean;
  /** ms since 1970. */
  answeredAt: number;
}

export type NextStory =
  | { kind: 'due'; id: string; dueAt: number } // Answered before, and due again.
  | { kind: 'new'; id: string }; // Never answered.

/**
 * The number of new stories in any 24 hours, unless the learner asks for more. Most stories come back within days, so a
 * learner who saw them all at once would have to repeat them all at once.
 */
export const newPerDay = 8;

/**
 * How many new stories are left at `now`, and when there will be more. `moreAt` is undefined until the daily limit is
 * used up.
 */
export function newToday(answers: readonly SpottingAnswer[], now: number): { left: number; moreAt?: number } {
  const met = [...Map.groupBy(answers, ({ story }) => story).values()]
    .map((own) => Math.min(...own.map(({ answeredAt }) => answeredAt)))
    .filter((firstAt) => firstAt > now - dayMs)
    .sort((a, b) => a - b);
  const left = Math.max(0, newPerDay - met.length);
  return left > 0 ? { left } : { left, moreAt: met.at(-newPerDay)! + dayMs };
}

/** The part of `nextStories` that the drill asks by default: every due story, and new ones up to the daily limit. */
export function dailyStories(answers: readonly SpottingAnswer[], now: number): NextStory[] {
  let { left } = newToday(answers, now);
  return nextStories(answers, now).filter(({ kind }) => kind === 'due' || left-- > 0);
}

/**
 * Lists the stories due at `now` (ms since 1970), most overdue first, then the unasked ones in order of introduction. A
 * miss is due again after ten minutes, and a right answer after days, then weeks. Empty if there is nothing to do until
 * `nextReturn`. Ignores answers to removed stories.
 */
export function nextStories(answers: readonly SpottingAnswer[], now: number): NextStory[] {
  const due: Extract<NextStory, { kind: 'due' }>[] = [];
  for (const [id, plan] of plans(answers, now))
    if (plan.kind === 'scheduled' && plan.due) due.push({ kind: 'due', id, dueAt: plan.dueAt });
  const answered = new Set(answers.map(({ story }) => story));
  return [
    // Sorting is stable, so stories due at the same moment stay in order of introduction.
    ...due.sort((a, b) => a.dueAt - b.dueAt),
    ...introduction.filter((id) => !answered.has(id)).map((id) => ({ kind: 'new' as const, id })),
  ];
}

/** When the next story falls due after `now`, in ms since 1970. Undefined if none is waiting. */
export function nextReturn(answers: readonly SpottingAnswer[], now: number): number | undefined {
  const waiting = [...plans(answers, now).values()].flatMap((plan) =>
    plan.kind === 'scheduled' && !plan.due ? [plan.dueAt] : [],
  );
  return waiting.length > 0 ? Math.min(...waiting) : undefined;
}

/** By story, in the order of introduction. */
function plans(answers: readonly SpottingAnswer[], now: number): Map<string, Repetition> {
  const known = new Set(stories.map(({ id }) => id));
  const byStory = Map.groupBy(
    answers.filter(({ story }) => known.has(story)),
    ({ story }) => story,
  );
  return new Map(
    introduction.map((id) => [
      id,
      repetition(
        (byStory.get(id) ?? []).map(({ answeredAt, right }) => ({
          at: answeredAt,
          rating: right ? 'good' : 'again',
        })),
        now,
        'by-minute',
      ),
    ]),
  );
}
