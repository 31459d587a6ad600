/** Saves an instructor's changes to a cohort's course. */
import { findKata } from '#content/catalogue.ts';
import { faultsOf } from '#content/course/plan-faults.ts';
import { completed, isSetExam, mergePlans, type Conflict, type PartialPlan, type Plan } from '#content/course/plan.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { counted } from '#contract/text/counted.ts';
import { refused, missing } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
import { countWriting } from '../cohort/running-exams.ts';
import { changeCourse, type Unconfirmed } from './change-course.ts';
import { plannedKatas, type PlanChange } from './plan-form.ts';
import { readPlan } from './select-plan.ts';
import { writePlan } from './write-plan.ts';

/**
 * Saves all changes or none. Other people's changes since `seen` are kept. If both changed the same value, it refuses
 * and asks the instructor first.
 */
export async function setPlan(actor: Actor, change: PlanChange): Promise<Outcome | Unconfirmed> {
  const id = change.cohort;
  if ((await selectManagedCohort(actor, id)) === null) return refused(missing.cohort);
  return changeCourse(change, async (transaction): Promise<Outcome> => {
    const stored = await readPlan(transaction, actor, id);
    const current = stored.plan;
    const seen = completed(change.seen, current);
    const mine = completed(change.mine, seen);
    const [own] = faultsOf(mine, plannedKatas);
    if (own !== undefined) return refused(own.message);
    const { plan, conflicts } = mergePlans(seen, mine, current);
    if (conflicts.length > 0) return refused(conflictWords(conflicts));
    const [joint] = faultsOf(plan, plannedKatas);
    if (joint !== undefined)
      return refused(`Someone else just changed the course, and your changes don’t fit theirs. ${joint.message}`);
    const harm = harmToExams({ seen: change.seen, current, plan }, await countWriting(transaction, id));
    if (harm !== null) return refused(harm);
    const changed = await writePlan(transaction, { by: actor.id, cohort: id }, stored, plan);
    if (!changed) return { kind: 'done', message: 'No changes to save.' };
    const moved = plan.zone !== current.zone;
    return {
      kind: 'done',
      message: moved ? `Saved. All dates keep the same day and time, now ${placeOf(plan.zone)}.` : 'Saved.',
    };
  });
}

/** Why the save must wait, or null. A sitting carries its own time and rules, but takes its languages from the course. */
function harmToExams(
  { seen, current, plan }: { seen: PartialPlan; current: Plan; plan: Plan },
  writing: ReadonlyMap<string, number>,
): string | null {
  const dropsLanguage = current.languages.some((one) => !plan.languages.includes(one));
  for (const { slug, title } of plannedKatas.filter((kata) => isSetExam(current.katas[kata.slug]!))) {
    const stays = isSetExam(plan.katas[slug]!);
    if (!stays && !seen.katas[slug]?.examMinutes)
      return `Nothing was saved, because ${title} has become an exam. Reload the page before you untick it.`;
    if (!writing.has(slug)) continue;
    const reason = `Nothing was saved, because ${counted(writing.get(slug)!, 'learner is', 'learners are')} sitting ${title}.`;
    if (!stays) return `${reason} It must stay set as an exam until they finish.`;
    if (dropsLanguage) return `${reason} Its languages must stay until they finish.`;
  }
  return null;
}

function conflictWords(conflicts: readonly Conflict[]): string {
  const listed = new Intl.ListFormat('en-GB').format(conflicts.map(subjectOf));
  return `Someone else just changed ${listed}. Your changes weren’t saved. Save again to overwrite theirs.`;
}

function subjectOf(conflict: Conflict): string {
  if (conflict === 'zone') return 'the time zone';
  const { title } = findKata(conflict.kata)!;
  if (conflict.term === 'points') return `the points for ${title}`;
  if (conflict.term === 'examMinutes') return `the exam in ${title}`;
  if (conflict.term === 'roomCode') return `the room code for ${title}`;
  return `when ${title} ${conflict.term === 'due' ? 'is due' : 'opens'}`;
}
