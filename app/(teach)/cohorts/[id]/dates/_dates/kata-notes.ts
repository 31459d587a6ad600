/** What an instructor should know about a kata's terms before saving them. Pure. */
import { dateRoles } from '#content/course/plan.ts';
import { counted } from '#contract/text/counted.ts';
import { timeOf, wallWords } from '#contract/text/wall-time.ts';
import type { OddDate } from '#server/cohorts/assignment/select-plan.ts';
import { wallOf, type Fields } from './fields.ts';
import type { Edits } from './use-edits.ts';

export interface Surroundings {
  edits: Edits;
  saved: Fields;
  odd: readonly OddDate[];
  /** In the cohort's zone. */
  today: string;
}

const overwrites = 'Saving will overwrite their change.';

export function notesOn(slug: string, { edits: { values, isContested }, saved, odd, today }: Surroundings): string[] {
  const ofDates = dateRoles.flatMap((role) => {
    const wall = wallOf(saved, role, slug);
    const which = role === 'due' ? 'due' : 'opening';
    if (isContested(`${role}-day:${slug}`) || isContested(`${role}-time:${slug}`))
      return `Someone else ${wall === null ? `cleared the ${which} date` : `changed the ${which} date to ${wallWords(wall, today)}`}. ${overwrites}`;
    const strange = odd.find((one) => one.kata === slug && one.role === role);
    if (strange === undefined || wall !== wallOf(values, role, slug)) return [];
    return strange.kind === 'twice'
      ? `${timeOf(wall!)} occurs twice that day. The ${role === 'due' ? 'second' : 'first'} one is used.`
      : `The clocks skip ${timeOf(wall!)} that day, so ${timeOf(strange.shown)} is used instead.`;
  });
  const points = `points:${slug}`;
  const theirs = [
    isContested(points) && `gave it ${counted(Number(saved[points]), 'point')}`,
    isContested(`minutes:${slug}`) && 'changed the exam’s minutes',
    isContested(`code:${slug}`) && 'changed the room code',
  ];
  return [...theirs.filter(Boolean).map((change) => `Someone else ${change}. ${overwrites}`), ...ofDates];
}
