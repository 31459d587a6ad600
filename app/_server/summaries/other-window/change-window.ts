/** Sets and removes an assignment's other dates. Each request is safe to repeat. */
import { dateNames } from '#content/course/terms.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import type { NewWindow, WindowKey } from '#contract/teaching/other-window.ts';
import { counted } from '#contract/text/counted.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import type { PointChange } from '#domain/grade/point-changes.ts';
import { readEnrolments } from '#domain/grade/read-enrolments.ts';
import { extendClocks } from '#server/cohorts/assignment/extend-clocks.ts';
import { readChanges, requireConfirmation, scoringOf, type Unconfirmed } from '#server/cohorts/assignment/preview.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdWindow, type Held } from './hold-window.ts';
import { faultIn, type OtherDates } from './other-dates.ts';

/** `moved` says whose points rose, or whose clocks were extended. */
export type WindowChanged = { kind: 'done'; moved?: string | undefined } | Refused | Unconfirmed;

/** A learner who has sat an exam gets a window only if `resit` names their next sitting. */
export const setWindow = (actor: Actor, given: NewWindow): Promise<WindowChanged> =>
  holdWindow(actor, given, async (held): Promise<WindowChanged> => {
    const { course, assignment, holder } = held;
    const { name, section, window, inherited, sittings } = holder;
    const { opens, due, closes, resit = 1 } = given;
    const fault = faultIn(given, inherited, assignment);
    if (fault) return refused(fault);
    const sitting = sittings + 1;
    if (resit < sitting)
      return refused(`Nothing was saved, because ${name} has already sat this exam. Only a resit lets them sit again.`);
    if (resit > sitting) return refused('Only a learner who has sat the exam can resit it.');
    if (window?.sitting === sitting && dateNames.every((date) => window[date] === given[date])) return { kind: 'done' };
    if (assignment.supervised && closes! < wallAt(now().getTime(), course.zone))
      return refused('This window is already over. Enter a later close.');

    const { kata, title } = assignment;
    const change: ChangeOf =
      sitting > (window?.sitting ?? 1)
        ? { kind: 'resit-allowed', detail: { kata, title, opens: opens!, closes: closes! } }
        : { kind: 'window-set', detail: { kata, title, section, opens, due, closes } };
    return replace(actor, held, { opens, due, closes, sitting }, change);
  });

/** It withdraws an unused resit. A learner's used window stays, because it says when they were to sit. */
export const removeWindow = (actor: Actor, key: WindowKey): Promise<WindowChanged> =>
  holdWindow(actor, key, async (held): Promise<WindowChanged> => {
    const { name, section, window, sittings } = held.holder;
    if (window === null) return { kind: 'done' };
    if (window.sitting <= sittings) return refused(`${name} has already used this window, so it stays.`);
    const { kata, title } = held.assignment;
    return replace(actor, held, null, { kind: 'window-removed', detail: { kata, title, section } });
  });

async function replace(actor: Actor, held: Held, dates: OtherDates | null, change: ChangeOf): Promise<WindowChanged> {
  const { transaction, cohortId, course, assignment, holder, confirmation } = held;
  const { section, accountId } = holder;
  const among = accountId ? [accountId] : undefined;
  const former = await readEnrolments(transaction, { id: cohortId, zone: course.zone }, among);

  const where = { cohortId, assignment: assignment.id, section, accountId };
  await transaction.otherWindow.deleteMany({ where });
  if (dates) await transaction.otherWindow.create({ data: { ...where, ...dates } });
  if (accountId && !assignment.supervised) await clearAdjustedDue(held, accountId);
  await keepChange(transaction, { ...change, by: actor.id, cohort: cohortId, about: accountId });

  const made = { cohort: cohortId, before: course, after: course, former };
  // An exam's dates decide who may start it and until when, but move no points.
  if (assignment.supervised)
    return { kind: 'done', moved: (await extendClocks(transaction, made, actor.id)) || undefined };
  const changes = await readChanges(transaction, made, among);
  if (changes.every(({ from, to }) => to > from)) return { kind: 'done', moved: raisedWords(changes, section) };
  const subject = [scoringOf(course), where, dates];
  await requireConfirmation(transaction, { cohort: cohortId, confirmation }, subject, () => changes);
  return { kind: 'done' };
}

/** Earlier versions stored a personal due time with an adjustment, and it would show through the new dates. */
async function clearAdjustedDue({ transaction, cohortId, assignment }: Held, accountId: string): Promise<void> {
  const where = { cohortId, accountId, assignment: assignment.id, due: { not: null } };
  await transaction.adjustment.deleteMany({ where: { ...where, points: null } });
  await transaction.adjustment.updateMany({ where, data: { due: null } });
}

function raisedWords(changes: readonly PointChange[], section: string | null): string | undefined {
  if (changes.length === 0) return undefined;
  if (section === null) return `This changed their points from ${changes[0]!.from} to ${changes[0]!.to}.`;
  return `This raised the points of ${counted(changes.length, 'learner')}.`;
}
