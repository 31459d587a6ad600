/** Who can have other dates for an assignment, the ones that they have, and whose a save has overtaken. */
import { findAssignment, type Assignment, type Course, type WallDates } from '#content/course/course.ts';
import { isExempt } from '#content/course/enrolment.ts';
import { dateNames } from '#content/course/terms.ts';
import { isolated } from '#content/words/visible-text.ts';
import { sectionsAmong } from '#contract/roster/sections.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { isAmong } from '#domain/bulk-sql.ts';
import { enrolmentColumns, type EnrolmentRow } from '#domain/work/access/enrolments.ts';
import type { CohortReader } from '#domain/work/access/reader.ts';
import { sharesGrades, sharesWork } from '#domain/work/access/sharing.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';
import { applyingDates, datesUnder, firstDates, isOvertaken, type OtherDates } from './other-dates.ts';

export interface SectionHolder {
  name: string;
  window: OtherDates | null;
  /** The dates that apply without that window. */
  inherited: WallDates;
  /** Those that apply with it. They are later than its own if they have overtaken an extension. */
  applying: WallDates;
}

export interface LearnerHolder extends SectionHolder {
  id: string;
  email: string;
  /** How often they have started the exam. 0 for homework. */
  sittings: number;
  isWriting: boolean;
  /** When they first started the exam, in ms since 1970. */
  firstSatMs: number | null;
  /** The kata that their section's window asks, if it is not the usual one. */
  inheritedKata: string | null;
  /** Whether the cohort sees all their practice. Otherwise it sees only that of the katas which they have `sat`. */
  shares: boolean;
  sat: readonly string[];
  isExempt: boolean;
  /** Whether an instructor has set their points, which no work then changes. */
  isAdjusted: boolean;
}

/** The cohort's learners by name, or those `among` some accounts. Homework's include former ones whose grades stay. */
export async function readLearnerHolders(
  cohort: CohortReader,
  assignment: Assignment,
  among?: readonly string[],
): Promise<LearnerHolder[]> {
  const { supervised } = assignment;
  const rows = await cohort.database.$queryRaw<
    (EnrolmentRow & Pick<LearnerHolder, 'id' | 'name' | 'email' | 'shares'>)[]
  >`
    select person.id, person.name, person.email, ${sharesWork} as shares, ${enrolmentColumns(cohort, among)}
    from "Membership" m join "Account" person on person.id = m."accountId" and person."removedAt" is null
    where m."cohortId" = ${cohort.id}::uuid and m.role = 'learner' and ${isAmong('m."accountId"', among)}
      and (m."leftAt" is null or ${!supervised}::boolean and ${sharesGrades})
    order by person.name, person.id`;
  const ofIt = <One extends { assignment: string }>(all: readonly One[] | null): One[] =>
    all?.filter((one) => one.assignment === assignment.id) ?? [];
  return rows.map(({ id, name, email, shares, windows, sittings, adjustments }) => {
    const personal = ofIt(windows).filter(({ isPersonal }) => isPersonal);
    const sections = ofIt(windows).filter(({ isPersonal }) => !isPersonal);
    const latest = supervised ? ofIt(sittings).at(-1) : undefined;
    return {
      id,
      name,
      email,
      window: applyingDates(personal, assignment),
      inherited: datesUnder(sections, assignment),
      applying: datesUnder(ofIt(windows), assignment),
      sittings: latest?.number ?? 0,
      isWriting: latest?.endedMs === null,
      firstSatMs: ofIt(sittings)[0]?.startedMs ?? null,
      inheritedKata: applyingDates(sections, assignment)?.otherKata ?? null,
      shares,
      sat: ofIt(sittings).map(({ kata }) => kata),
      isExempt: isExempt(assignment.id, { adjustments: ofIt(adjustments).map((one) => ({ ...one, dueMs: null })) }),
      isAdjusted: ofIt(adjustments).some(({ points }) => points !== null),
    };
  });
}

/** The roster's sections, even before anyone has joined, and those that it has lost but that still have a window. */
export async function readSectionHolders(
  { database, id: cohortId }: CohortReader,
  assignment: Assignment,
): Promise<SectionHolder[]> {
  const listed = await database.invitation.groupBy({ by: ['section'], where: { cohortId } });
  const windows = await database.otherWindow.findMany({
    where: { cohortId, assignment: assignment.id, accountId: null },
  });
  const names = sectionsAmong(
    listed.map(({ section }) => section),
    windows.map(({ section }) => section!),
  );
  return names.map((name) => {
    const own = windows.filter(({ section }) => section === name).map((one) => ({ ...one, isPersonal: false }));
    return {
      name,
      window: applyingDates(own, assignment),
      inherited: firstDates([assignment]),
      applying: datesUnder(own, assignment),
    };
  });
}

const sectionsMax = 10;
const learnersMax = 20;

/** Names those whose other dates a change to the course has overtaken, so that none is left behind. Empty if none. */
export async function overtakenByCourse(
  transaction: Prisma.TransactionClient,
  { cohort, before, after }: { cohort: string; before: Course; after: Course },
): Promise<string> {
  const isMoved = (was: Assignment | undefined, is: Assignment): boolean =>
    was?.supervised === is.supervised && dateNames.some((name) => was[name] !== is[name]);
  const is = after.assignments.find((one) => isMoved(findAssignment(before, one.id), one));
  if (is === undefined) return '';
  const was = findAssignment(before, is.id)!;
  const reader = asCohort(cohort, transaction);
  const read = async <Holder extends SectionHolder>(
    holders: (cohort: CohortReader, under: Assignment) => Promise<Holder[]>,
  ) => overtakenAmong(await holders(reader, was), await holders(reader, is), () => [was, is]);
  return overtakenWords(await read(readSectionHolders), await read(readLearnerHolders));
}

/** From the cohort's learners before and after a change to a section's dates. Empty if it overtook nobody. */
export const overtakenBySection = (before: readonly LearnerHolder[], after: readonly LearnerHolder[]): string =>
  overtakenWords(
    [],
    overtakenAmong(before, after, (was, is) => [was.inherited, is.inherited]),
  );

/** `moved` gives the dates that the save changed, as they were and as they are. */
function overtakenAmong<Holder extends SectionHolder & { id?: string }>(
  before: readonly Holder[],
  after: readonly Holder[],
  moved: (was: Holder, is: Holder) => [WallDates, WallDates],
): Holder[] {
  const former = new Map(before.map((one) => [one.id ?? one.name, one]));
  return after.filter((is) => {
    const was = former.get(is.id ?? is.name);
    return was !== undefined && isOvertaken([was.applying, is.applying], moved(was, is));
  });
}

function overtakenWords(sections: readonly SectionHolder[], all: readonly LearnerHolder[]): string {
  // An exam's window no longer matters to a learner who has used it.
  const learners = all.filter(({ window, sittings, isWriting }) => isWriting || sittings < (window?.sitting ?? 1));
  // A section's name stands for its learners, so those with dates of their own come first.
  const names = learners.toSorted((one, other) => Number(!one.window) - Number(!other.window)).map(({ name }) => name);
  const listed = [
    ...sections.slice(0, sectionsMax).map(({ name }) => `section “${isolated(name)}”`),
    ...(sections.length > sectionsMax ? [counted(sections.length - sectionsMax, 'more section')] : []),
    ...names.slice(0, learnersMax).map(isolated),
    ...(names.length > learnersMax ? [counted(names.length - learnersMax, 'more learner')] : []),
  ];
  if (listed.length === 0) return '';
  return `This overtook the other dates of ${withAnd(listed)}. Those still apply, so check them under Other dates.`;
}
