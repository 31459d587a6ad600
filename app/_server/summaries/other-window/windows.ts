/** Shows, sets and removes an assignment's other dates. Each request is safe to repeat. */
import { isDeepStrictEqual } from 'node:util';
import { findAssignment, type WallDates } from '#content/course/course.ts';
import { settled } from '#content/course/other-dates.ts';
import type { DateName } from '#content/course/terms.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import type { NewWindow, WindowKey } from '#contract/teaching/other-window.ts';
import { counted } from '#contract/text/counted.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { PointChange } from '#domain/grade/point-changes.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { extendClocks } from '#domain/work/exam/extend-clocks.ts';
import type { OtherWindow } from '#prisma/generated/client.ts';
import { archived, holdAssignment, notSet, type HeldAssignment } from '#server/cohorts/assignment/hold-assignment.ts';
import {
  asUnconfirmed,
  readChanges,
  requireConfirmation,
  scoredCourseJson,
  type Unconfirmed,
} from '#server/cohorts/assignment/preview.ts';
import { refusalToLead, selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import {
  overtakenBySection,
  readLearnerHolders,
  readSectionHolders,
  type LearnerHolder,
  type SectionHolder,
} from '#server/cohorts/other-dates/holders.ts';
import { dateNamesOf, extensionsAmong, faultIn, firstDates } from '#server/cohorts/other-dates/other-dates.ts';
import {
  findOtherKata,
  listKataChoices,
  readPractised,
  type KataChoice,
  type Practised,
} from '#server/cohorts/other-dates/other-katas.ts';
import { readSections } from '#server/cohorts/roster/sections.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** What the dialog shows. */
export interface Windows {
  kind: 'found';
  title: string;
  /** An exam's duration. Null for homework. */
  minutes: number | null;
  /** The dates that can differ. */
  names: readonly DateName[];
  zone: string;
  /** Wall-clock times in that zone. */
  today: string;
  usual: WallDates;
  /** Null for an assistant, who may set only a learner's dates. */
  sections: readonly SectionHolder[] | null;
  learners: readonly (LearnerHolder & { section: string | null; practised: Practised })[];
  /** Those that an exam's window may ask, with its usual one first. Empty for homework. */
  katas: readonly KataChoice[];
}

export async function selectWindows(actor: Actor, key: AssignmentKey): Promise<Windows | Refused> {
  const cohort = await selectManagedCohort(actor, key.cohort);
  if (cohort === null) return refused(missing.cohort);
  if (cohort.archived) return archived;
  const course = await readCourse(database(), cohort.id);
  const assignment = findAssignment(course, key.assignment);
  if (assignment === undefined) return notSet;
  const [sections, learners, sectionOf, practisedBy] = await Promise.all([
    cohort.leads ? readSectionHolders(asCohort(cohort.id), assignment) : null,
    readLearnerHolders(asCohort(cohort.id), assignment),
    readSections(cohort.id),
    assignment.supervised ? readPractised(asCohort(cohort.id), assignment) : () => ({ tried: [], passed: [] }),
  ]);
  const asked = [...(sections ?? []), ...learners].map(({ window }) => window?.otherKata);
  asked.push(...learners.map(({ inheritedKata }) => inheritedKata));
  return {
    kind: 'found',
    title: assignment.title,
    minutes: assignment.examMinutes,
    names: dateNamesOf(assignment),
    zone: course.zone,
    today: wallAt(now().getTime(), course.zone),
    usual: firstDates([assignment]),
    sections,
    learners: learners.map((learner) => ({
      ...learner,
      section: sectionOf.get(learner.id) ?? null,
      practised: practisedBy(learner),
    })),
    katas: assignment.supervised ? await listKataChoices(asCohort(cohort.id), course, assignment, asked) : [],
  };
}

/** `moved` says whose points rose, whose clocks were extended, or whose own dates a section's overtook. */
export type WindowChanged = { kind: 'done'; moved?: string | undefined } | Refused | Unconfirmed;

/** A learner who has sat an exam gets a window only if `resit` names their next sitting. */
export const setWindow = (actor: Actor, given: NewWindow): Promise<WindowChanged> =>
  holdWindow(actor, given, async (held): Promise<WindowChanged> => {
    const { transaction, cohortId, course, assignment, holder } = held;
    const { name, section, window, inherited, applying, sittings } = holder;
    const { opens, due, closes, resit = 1 } = given;
    // An unchanged extension counts as the date that has overtaken it.
    const inEffect = (end: 'due' | 'closes') =>
      (given[end] && given[end] === window?.[end] && settled(applying)[end]) || given[end];
    const fault = faultIn({ opens, due: inEffect('due'), closes: inEffect('closes') }, inherited, assignment);
    if (fault) return refused(fault);
    const sitting = sittings + 1;
    if (resit < sitting)
      return refused(`Nothing was saved, because ${name} has already sat this exam. Only a resit lets them sit again.`);
    if (resit > sitting) return refused('Only a learner who has sat the exam can resit it.');
    const extensions = extensionsAmong(given, assignment, holder);
    const otherKata = given.otherKata === assignment.kata ? null : (given.otherKata ?? null);
    const dates = { opens, due, closes, sitting, otherKata, ...extensions };
    if (isDeepStrictEqual(dates, { otherKata: null, ...window })) return { kind: 'done' };
    if (assignment.supervised && closes! < wallAt(now().getTime(), course.zone))
      return refused('This window is already over. Enter a later close.');
    const other =
      otherKata === null ? null : await findOtherKata(asCohort(cohortId, transaction), assignment, otherKata);
    if (typeof other === 'string') return refused(other);

    const about = { kata: assignment.kata, title: assignment.title, otherKata: other?.title };
    const change: ChangeOf =
      sitting > (window?.sitting ?? 1)
        ? { kind: 'resit-allowed', detail: { ...about, opens: opens!, closes: closes! } }
        : { kind: 'window-set', detail: { ...about, section, opens, due, closes } };
    return replace(actor, held, dates, change);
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

/** A section or a learner. A section has no sittings, so its window is always for the first. */
interface Holder extends SectionHolder, Pick<LearnerHolder, 'sittings' | 'isWriting'> {
  section: string | null;
  accountId: string | null;
}

interface Held extends HeldAssignment {
  cohortId: string;
  holder: Holder;
  confirmation: string | undefined;
}

/** Runs `change` while nobody can start an exam, change the course or archive its cohort. */
async function holdWindow<Answer>(
  actor: Actor,
  key: WindowKey,
  change: (held: Held) => Promise<Answer | Refused>,
): Promise<Answer | Refused | Unconfirmed> {
  const { cohort: cohortId, confirmation } = key;
  if ((await selectManagedCohort(actor, cohortId)) === null) return refused(missing.cohort);
  // A section's dates are part of the course.
  const refusal = 'section' in key.for ? await refusalToLead(actor, cohortId) : null;
  if (refusal !== null) return refusal;
  return holdAssignment<Answer | Refused>(key, async (held) => {
    const holder = await findHolder(held, key);
    if (!holder) return refused(`This ${'account' in key.for ? 'learner' : 'section'} isn’t in the cohort.`);
    if (holder.accountId === actor.id) return refused('You can’t change your own dates.');
    if (holder.isWriting)
      return refused(`${holder.name} is sitting this exam now. Grant them minutes, or wait until it ends.`);
    return change({ ...held, cohortId, holder, confirmation });
  }).catch(asUnconfirmed);
}

async function findHolder(
  { transaction, assignment }: HeldAssignment,
  { cohort, for: whom }: WindowKey,
): Promise<Holder | undefined> {
  const reader = asCohort(cohort, transaction);
  if ('account' in whom) {
    const [learner] = await readLearnerHolders(reader, assignment, [whom.account]);
    return learner && { ...learner, section: null, accountId: learner.id };
  }
  const section = (await readSectionHolders(reader, assignment)).find(({ name }) => name === whom.section);
  return section && { ...section, section: section.name, accountId: null, sittings: 0, isWriting: false };
}

type NewDates = Omit<OtherWindow, 'id' | 'cohortId' | 'assignment' | 'section' | 'accountId'>;

async function replace(actor: Actor, held: Held, dates: NewDates | null, change: ChangeOf): Promise<WindowChanged> {
  const { transaction, cohortId, course, assignment, holder, confirmation } = held;
  const { section, accountId } = holder;
  const among = accountId ? [accountId] : undefined;
  const cohort = asCohort(cohortId, transaction);
  const former = await readEnrolments(cohort, course.zone, among);
  const readOvertakable = async () => (section === null ? [] : readLearnerHolders(cohort, assignment));
  const learners = await readOvertakable();

  const where = { cohortId, assignment: assignment.id, section, accountId };
  await transaction.otherWindow.deleteMany({ where });
  if (dates) await transaction.otherWindow.create({ data: { ...where, ...dates } });
  if (accountId && !assignment.supervised) await clearAdjustedDue(held, accountId);
  await keepChange(transaction, { ...change, by: actor.id, cohort: cohortId, about: accountId });
  const overtaken = overtakenBySection(learners, await readOvertakable());
  const done = (moved?: string): WindowChanged => ({
    kind: 'done',
    moved: [moved, overtaken].filter(Boolean).join(' ') || undefined,
  });

  const made = { cohort: cohortId, before: course, after: course, former };
  // An exam's dates decide who may start it and until when, but move no points.
  if (assignment.supervised) return done(await extendClocks(transaction, made, actor.id));
  const changes = await readChanges(transaction, made, among);
  if (changes.every(({ from, to }) => to > from)) return done(raisedWords(changes, section));
  const subject = [scoredCourseJson(course), where, dates];
  await requireConfirmation(transaction, { cohort: cohortId, confirmation }, subject, () => changes);
  return done();
}

/** Earlier versions stored a personal due time with an adjustment, and it would show through the new dates. */
async function clearAdjustedDue({ transaction, cohortId, assignment }: Held, accountId: string): Promise<void> {
  const where = { cohortId, accountId, assignment: assignment.id, due: { not: null } };
  await transaction.adjustment.deleteMany({ where: { ...where, points: null } });
  await transaction.adjustment.updateMany({ where, data: { due: null, extendsUsual: [], extendsSection: [] } });
}

function raisedWords(changes: readonly PointChange[], section: string | null): string | undefined {
  if (changes.length === 0) return undefined;
  if (section === null) return `This changed their points from ${changes[0]!.from} to ${changes[0]!.to}.`;
  return `This raised the points of ${counted(changes.length, 'learner')}.`;
}
