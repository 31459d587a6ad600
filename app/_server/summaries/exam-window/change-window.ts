/** Sets and removes an exam's other windows. Each request is safe to repeat, and none touches an attempt. */
import type { NewWindow, WindowKey } from '#contract/teaching/exam-window.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { missing, refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { archived } from '../adjustment/hold-grades.ts';
import { readLearnerHolders, readSectionHolders, type OtherWindow } from './read-holders.ts';
import { noExam } from './select-windows.ts';

/** A section or a learner. A section has no sittings, so its window is always for the first. */
interface Holder {
  name: string;
  section: string | null;
  accountId: string | null;
  window: OtherWindow | null;
  sittings: number;
  isWriting: boolean;
}

type Transaction = Prisma.TransactionClient;

/** A learner who has sat the exam gets a window only if `resit` names their next sitting. */
export const setWindow = (actor: Actor, given: NewWindow): Promise<CohortDone> =>
  holdWindow(actor, given, async (transaction, { name, section, accountId, window, sittings }, zone) => {
    const { cohort, kata, opens, closes, resit = 1 } = given;
    const sitting = sittings + 1;
    if (resit < sitting)
      return refused(`Nothing was saved, because ${name} has already sat this exam. Only a resit lets them sit again.`);
    if (resit > sitting) return refused('Only a learner who has sat the exam can resit it.');
    if (window?.opens === opens && window.closes === closes && window.sitting === sitting) return { kind: 'done' };
    if (closes < wallAt(now().getTime(), zone)) return refused('This window is already over. Enter a later close.');

    const data = { cohortId: cohort, kata, section, accountId, opens, closes, sitting };
    if (window) await transaction.otherWindow.update({ where: { id: window.id }, data });
    else await transaction.otherWindow.create({ data });
    const change: ChangeOf =
      sitting > (window?.sitting ?? 1)
        ? { kind: 'resit-allowed', detail: { kata, opens, closes } }
        : { kind: 'window-set', detail: { kata, section, opens, closes } };
    await keepChange(transaction, { ...change, by: actor.id, cohort, about: accountId });
    return { kind: 'done' };
  });

/** It withdraws an unused resit. A learner's used window stays, because it says when they were to sit. */
export const removeWindow = (actor: Actor, key: WindowKey): Promise<CohortDone> =>
  holdWindow(actor, key, async (transaction, { name, section, accountId, window, sittings }) => {
    if (window === null) return { kind: 'done' };
    if (window.sitting <= sittings) return refused(`${name} has already used this window, so it stays.`);
    await transaction.otherWindow.delete({ where: { id: window.id } });
    const change: ChangeOf = { kind: 'window-removed', detail: { kata: key.kata, section } };
    await keepChange(transaction, { ...change, by: actor.id, cohort: key.cohort, about: accountId });
    return { kind: 'done' };
  });

/** Runs `change` while nobody can start the exam, unset it or archive its cohort. */
async function holdWindow(
  actor: Actor,
  key: WindowKey,
  change: (transaction: Transaction, holder: Holder, zone: string) => Promise<CohortDone>,
): Promise<CohortDone> {
  if ((await selectManagedCohort(actor, key.cohort)) === null) return refused(missing.cohort);
  return holdCohort(key.cohort, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return archived;
    const { katas, zone } = await readCourse(transaction, key.cohort);
    if (!katas.some(({ kata, exam }) => kata === key.kata && exam)) return noExam;
    const holder = await findHolder(transaction, key);
    if (!holder) return refused(`This ${'account' in key.for ? 'learner' : 'section'} isn’t in the cohort.`);
    if (holder.accountId === actor.id) return refused('You can’t change your own window.');
    if (holder.isWriting)
      return refused(`${holder.name} is sitting this exam now. Grant them minutes, or wait until it ends.`);
    return change(transaction, holder, zone);
  });
}

async function findHolder(transaction: Transaction, { for: whom, ...exam }: WindowKey): Promise<Holder | undefined> {
  if ('account' in whom) {
    const [learner] = await readLearnerHolders(transaction, exam, whom.account);
    return learner && { ...learner, section: null, accountId: learner.id };
  }
  const section = (await readSectionHolders(transaction, exam)).find(({ name }) => name === whom.section);
  return section && { ...section, section: section.name, accountId: null, sittings: 0, isWriting: false };
}
