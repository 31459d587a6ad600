/** Whether a learner has reached the standard and Fluent, and which work did it. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { isFluent } from './fluent.ts';
import { requirementsOf } from './standard.ts';
import type { WorkItem } from './work.ts';

export type Milestone = 'standard' | 'fluent';

/** Either can come first, because Fluent asks for no sentences. */
export function milestonesOf(work: readonly WorkItem[], katas: readonly Kata[]): Milestone[] {
  const reached: Milestone[] = [];
  if (requirementsOf(work, katas).every(({ state }) => state === 'met')) reached.push('standard');
  if (isFluent(work, katas)) reached.push('fluent');
  return reached;
}

/** The milestones whose last missing piece is among the items that `isMeant` picks. */
export function milestonesReachedBy(
  isMeant: (item: WorkItem) => boolean,
  work: readonly WorkItem[],
  katas: readonly Kata[],
): Milestone[] {
  const inOrder = work
    .filter((item) => item.kind !== 'submission' || item.outcome === 'passed')
    .toSorted((a, b) => effectiveMs(a) - effectiveMs(b));
  return milestonesOf(work, katas).filter((milestone) => {
    const isReachedWith = (count: number) => milestonesOf(inOrder.slice(0, count), katas).includes(milestone);
    return inOrder.some((item, index) => isMeant(item) && !isReachedWith(index) && isReachedWith(index + 1));
  });
}

/** Code and arguments take effect when they are submitted, other texts when they are accepted. */
function effectiveMs(item: WorkItem): number {
  if (item.kind === 'submission' || item.kind === 'argument') return item.at.getTime();
  return (item.review.kind === 'accepted' ? item.review.at : item.at).getTime();
}
