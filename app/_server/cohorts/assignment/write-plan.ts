/** Stores the differences between two plans, and logs each one. */
import { isDeepStrictEqual } from 'node:util';
import { firstTermsOf, type ExamTerms, type KataTerms, type Plan } from '#content/course/plan.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { plannedKatas } from './plan-form.ts';
import type { StoredPlan } from './select-plan.ts';

/** `by` is the instructor's id, and `cohort` the cohort's. Returns whether anything changed. */
export async function writePlan(
  transaction: Prisma.TransactionClient,
  author: { by: string; cohort: string },
  { plan: current, listed }: StoredPlan,
  plan: Plan,
): Promise<boolean> {
  const id = author.cohort;
  const changes: ChangeOf[] = [];
  if (plan.zone !== current.zone) {
    await transaction.cohort.update({ where: { id }, data: { timeZone: plan.zone } });
    changes.push({ kind: 'zone-set', detail: { from: current.zone, to: plan.zone } });
  }
  if (!isDeepStrictEqual(plan.languages, current.languages)) {
    // The empty list also admits languages that are added later.
    const stored = listed.every((one) => plan.languages.includes(one)) ? [] : [...plan.languages];
    await transaction.cohort.update({ where: { id }, data: { languages: stored } });
    changes.push({ kind: 'languages-set', detail: { languages: stored } });
  }
  if (plan.closedUntilPass !== current.closedUntilPass) {
    const { closedUntilPass } = plan;
    await transaction.cohort.update({ where: { id }, data: { closedUntilPass } });
    changes.push({ kind: 'solutions-set', detail: { closedUntilPass } });
  }
  for (const planned of plannedKatas) {
    const kata = planned.slug;
    const terms = plan.katas[kata]!;
    const own = changesOf(kata, current.katas[kata]!, terms);
    if (own.length === 0) continue;
    const where = { cohortId_kata: { cohortId: id, kata } };
    if (isDeepStrictEqual(terms, firstTermsOf(planned))) await transaction.assignment.delete({ where });
    else await transaction.assignment.upsert({ where, create: { cohortId: id, kata, ...terms }, update: terms });
    changes.push(...own);
  }
  for (const change of changes) await keepChange(transaction, { ...change, ...author });
  return changes.length > 0;
}

function changesOf(kata: string, before: KataTerms, after: KataTerms): ChangeOf[] {
  const { isSet, points, partial, opens, due, locked } = after;
  const changes: ChangeOf[] = [];
  if (isSet !== before.isSet) changes.push({ kind: isSet ? 'kata-set' : 'kata-unset', detail: { kata } });
  if (points !== before.points) changes.push({ kind: 'points-set', detail: { kata, from: before.points, to: points } });
  if (partial !== before.partial) changes.push({ kind: 'partial-credit-set', detail: { kata, partial } });
  if (opens !== before.opens || due !== before.due)
    changes.push(
      opens === null && due === null
        ? { kind: 'dates-removed', detail: { kata } }
        : { kind: 'dates-set', detail: { kata, opens, due } },
    );
  if (locked !== before.locked) changes.push({ kind: locked ? 'kata-locked' : 'kata-unlocked', detail: { kata } });
  return [...changes, ...examChangesOf(kata, before, after)];
}

function examChangesOf(kata: string, before: ExamTerms, after: ExamTerms): ChangeOf[] {
  const { examMinutes: minutes, examFromMemory: fromMemory, examHints: hints, roomCode } = after;
  if (minutes === null) return before.examMinutes === null ? [] : [{ kind: 'exam-unset', detail: { kata } }];
  const changes: ChangeOf[] = [];
  if (minutes !== before.examMinutes || fromMemory !== before.examFromMemory || hints !== before.examHints)
    changes.push({ kind: 'exam-set', detail: { kata, minutes, fromMemory, hints } });
  if (roomCode !== before.roomCode)
    changes.push({ kind: roomCode === null ? 'room-code-removed' : 'room-code-set', detail: { kata } });
  return changes;
}
