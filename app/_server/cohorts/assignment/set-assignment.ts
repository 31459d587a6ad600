/** Adds an assignment to a course, changes its terms, removes it or restores it. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { findAssignment, takesLanguage } from '#content/course/course.ts';
import { onKata } from '#content/course/exam.ts';
import { assignmentsMax, faultsOf, isTaken } from '#content/course/faults.ts';
import { termColumns } from '#content/course/stored-assignment.ts';
import {
  applying,
  defaultTerms,
  fieldOf,
  termNames,
  termsFrom,
  termsSchema,
  type TermName,
  type Terms,
} from '#content/course/terms.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { withAnd } from '#contract/text/lists.ts';
import { examLanguages } from '#domain/attempt/exam-languages.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { listReleases, releaseColumns } from '#domain/work/access/closed-katas.ts';
import { listRunningSittings, readUses } from '#domain/work/exam/sittings.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import {
  done,
  editCourse,
  editSchema,
  noAssignment,
  overtaken,
  unchanged,
  whileWriting,
  type Edited,
  type Editing,
  type Saved,
} from './change-course.ts';
import { titlesBeside, type Entry } from './select-course.ts';

const slugSchema = z.string().max(100);

export const assignmentSchema = editSchema.extend({
  subject: z.union([
    z.strictObject({ kata: slugSchema }),
    /** `seen` has the terms that the form was filled from. They are only compared, so they need no limits. */
    z.strictObject({ assignment: slugSchema, seen: z.record(z.string(), z.unknown()) }),
  ]),
  terms: termsSchema,
});

type Seen = Partial<Record<TermName, unknown>>;

export function setAssignment(actor: Actor, given: z.output<typeof assignmentSchema>): Promise<Edited> {
  const { subject, terms } = given;
  return editCourse(actor, given, (editing) =>
    'kata' in subject ? add(editing, subject.kata, terms) : change(editing, subject.assignment, subject.seen, terms),
  );
}

const differences = (one: Seen, other: Seen): TermName[] =>
  termNames.filter((name) => name in one && !isDeepStrictEqual(one[name], other[name]));

/** One of ours, or a fit one of this cohort's, which nobody can then delete until the transaction ends. */
async function holdKata({ transaction, cohort }: Editing, kata: string): Promise<Kata | undefined> {
  if (isOwnKata(kata)) {
    const held = await transaction.$queryRaw<unknown[]>`
      select slug from "OwnKata" where slug = ${kata} and "cohortId" = ${cohort}::uuid for key share`;
    if (held.length === 0) return undefined;
  }
  return readKata(transaction, { kata });
}

export async function add(editing: Editing, slug: string, given: Terms): Promise<Saved> {
  const { entries } = editing.stored;
  const kata = await holdKata(editing, slug);
  if (!kata) return refused(missing.kata);
  if (kata.own?.withdrawn) return refused('This kata is withdrawn. Restore it first.');
  const terms = applying(given, kata);
  const added = done('Added the assignment.');
  if (entries.some((one) => one.isSet && one.kata === slug && isDeepStrictEqual(one.terms, terms))) return added;
  const [fault] = faultsOf(terms, kata, titlesBeside(entries));
  if (fault) return refused(fault.message);

  const place = await findFreePlace(editing, slug);
  if (entries.filter(({ id }) => id !== place.id).length >= assignmentsMax)
    return refused(`A course can have at most ${assignmentsMax} assignments, including removed ones.`);
  await store(editing, place, null, terms);
  return added;
}

/** Applies only what the instructor changed, so a colleague's changes to other terms stay. */
async function change(editing: Editing, id: string, seen: Seen, given: Terms): Promise<Saved> {
  const { entries } = editing.stored;
  const entry = entries.find((one) => one.id === id && one.isSet);
  if (entry === undefined) return noAssignment;
  const kata = (await readKata(editing.transaction, entry))!;
  const current = entry.terms;
  const mine = applying(given, kata);
  const changed = differences(seen, mine);
  const merged = termsFrom((name) => (changed.includes(name) ? mine : current)[name]);
  const terms = applying(merged, kata);

  const theirs = differences(seen, current).filter((name) => !isDeepStrictEqual(current[name], mine[name]));
  const contested = theirs.filter((name) => changed.includes(name));
  if (contested.length > 0) return overtaken(quotedLabels(contested));
  const misfit = `Someone else just changed ${quotedLabels(theirs)}, and your changes don’t fit theirs.`;
  if (differences(terms, mine).some((name) => changed.includes(name))) return refused(misfit);
  if (differences(current, terms).length === 0) return unchanged;

  const [fault] = faultsOf(terms, kata, titlesBeside(entries, id));
  if (fault) return refused(theirs.length > 0 ? `${misfit} ${fault.message}` : fault.message);
  const writing = (await listRunningSittings(asCohort(editing.cohort, editing.transaction), id)).length;
  const rule = ruleBroken(current, terms, kata);
  if (writing && rule) return whileWriting(writing, rule);
  if (terms.supervised && (await strandsOtherKata(editing, id, terms)))
    return refused('Other dates of this exam ask a kata that has none of these languages. Change those first.');
  await dropWindows(editing, entry, terms);
  await store(editing, entry, current, terms);
  return done('Saved.');
}

const quotedLabels = (names: readonly TermName[]): string => withAnd(names.map((name) => `“${fieldOf(name).label}”`));

/** A running sitting carries its own time and rules, but takes its languages from the course. */
function ruleBroken(before: Terms, after: Terms, { languages }: Kata): string | null {
  if (before.supervised && !after.supervised) return 'It must stay supervised until they finish.';
  const dropsLanguage = languages.some((one) => takesLanguage(before, one) && !takesLanguage(after, one));
  return dropsLanguage ? 'Its languages must stay until they finish.' : null;
}

async function strandsOtherKata({ transaction, cohort, before }: Editing, id: string, terms: Terms): Promise<boolean> {
  const where = { cohortId: cohort, assignment: id, otherKata: { not: null } };
  const windows = await transaction.otherWindow.findMany({ where, select: { otherKata: true } });
  const exam = findAssignment(before, id)!;
  return windows.some(({ otherKata }) => examLanguages(onKata(exam, otherKata).definition, terms).length === 0);
}

/** An exam's other dates must never apply to homework, or the reverse. Earlier homework's have an opening only from an exam. */
async function dropWindows(
  { transaction, cohort }: Editing,
  { id, earlier, terms }: Entry,
  after: Terms,
): Promise<void> {
  const where = { cohortId: cohort, assignment: id };
  if (terms.supervised !== after.supervised) await transaction.otherWindow.deleteMany({ where });
  else if (earlier && !terms.supervised)
    await transaction.otherWindow.deleteMany({ where: { ...where, opens: { not: null } } });
}

/** The row gets a title, and with it today's rules. `before` is null for a new assignment. */
export async function store(
  editing: Editing,
  { id, kata, number }: CoursePlace,
  before: Terms | null,
  after: Terms,
): Promise<void> {
  const { transaction, cohort: cohortId, log } = editing;
  // An edit keeps what an exam has released, even if only its dates had opened that.
  const releases =
    before?.supervised && after.supervised ? await listReleases(asCohort(cohortId, transaction), id) : [];
  const columns = {
    ...termColumns(after),
    isSet: true,
    ...releaseColumns(releases),
    ...(!(before?.partial && after.partial) && { beforeMarks: false }),
  };
  await transaction.assignment.upsert({
    where: { cohortId_id: { cohortId, id } },
    create: { cohortId, kata, number, ...columns },
    update: columns,
  });
  const from = before ?? defaultTerms;
  const terms = differences(from, after).map((term) =>
    fieldOf(term).secret ? { term } : { term, from: from[term], to: after[term] },
  );
  await log({ kind: 'assignment-saved', detail: { kata, title: after.title, isNew: before === null, terms } });
}

type CoursePlace = Pick<Entry, 'id' | 'kata' | 'number'>;

/** Whether it was removed just as a new cohort has it, so that replacing it loses nothing. Earlier cohorts' had a clock. */
const isBlank = ({ kata, isSet, earlier, terms }: Entry): boolean =>
  !isSet &&
  earlier === null &&
  isDeepStrictEqual(terms, { ...defaultTerms, timed: terms.timed, title: publicKatas.find(kata)?.title });

/**
 * Numbers a new assignment. The lowest number is best, because a kata's first has its released columns and addresses.
 * It follows the kata's last, or replaces a blank last one. Its id has no sittings, points, dates or platform's column.
 */
async function findFreePlace({ transaction, cohort, stored }: Editing, kata: string): Promise<CoursePlace> {
  const uses = await readUses(asCohort(cohort, transaction));
  const used = await transaction.$queryRaw<{ id: string }[]>`
    select kata as id from "Adjustment" where "cohortId" = ${cohort}::uuid
    -- A cohort and its copies share their links, although an own kata has another slug in each.
    union select coalesce(replace(assignment, twin.slug, ${kata}), assignment) from "PlatformColumn"
      join "PlatformCourse" linked on linked.id = "courseId" join "Cohort" kin on kin.id = linked."cohortId"
      left join "OwnKata" twin on twin."cohortId" = kin.id and twin.name = (select name from "OwnKata" where slug = ${kata})
      where "linkSecret" = (select "linkSecret" from "Cohort" where id = ${cohort}::uuid)
    union select kata from "Excuse" where "cohortId" = ${cohort}::uuid`;
  const last = stored.entries.findLast((one) => one.kata === kata);
  for (let number = last ? last.number + (isBlank(last) ? 0 : 1) : 1; ; number++) {
    const id = number === 1 ? kata : `${kata}--${number}`;
    if (!uses.has(id) && !used.some((one) => one.id === id)) return { id, kata, number };
  }
}

export const inCourseSchema = editSchema.extend({ assignment: slugSchema, isSet: z.boolean() });

/** Removes an assignment or restores it. It keeps its terms, its rules and its grades. */
export function setInCourse(actor: Actor, given: z.output<typeof inCourseSchema>): Promise<Edited> {
  const { cohort: cohortId, assignment: id, isSet } = given;
  return editCourse(actor, given, async ({ transaction, stored: { entries }, log }) => {
    const entry = entries.find((one) => one.id === id);
    if (entry === undefined) return noAssignment;
    const answer = done(isSet ? 'Restored the assignment.' : 'Removed the assignment. You can restore it below.');
    if (entry.isSet === isSet) return answer;

    const { kata, number, terms } = entry;
    const others = titlesBeside(entries, id);
    if (isSet && isTaken(terms.title, others))
      return refused('Another assignment now has this one’s title. Rename that one first.');
    if (!isSet && others.length === 0) return refused('A course needs at least one assignment. Add another first.');
    const writing = (await listRunningSittings(asCohort(cohortId, transaction), id)).length;
    if (!isSet && writing) return whileWriting(writing, 'It must stay in the course until they finish.');

    await transaction.assignment.upsert({
      where: { cohortId_id: { cohortId, id } },
      create: { cohortId, kata, number, isSet },
      update: { isSet },
    });
    await log({ kind: isSet ? 'assignment-restored' : 'assignment-removed', detail: { kata, title: terms.title } });
    const releases = isSet || !terms.supervised ? [] : await listReleases(asCohort(cohortId, transaction), id);
    const isClosed = releases.some(({ isSat, byDates, level }) => isSat && !byDates && level !== 'practice');
    return isClosed
      ? done(`${answer.message} Its kata stays closed to those who sat it, until you restore and release the exam.`)
      : answer;
  });
}
