/** Reads who can have other dates for an assignment, and the ones that they have. Checks no policy. */
import type { Assignment, WallDates } from '#content/course/course.ts';
import { sectionsAmong } from '#contract/roster/sections.ts';
import { isAmong, type Reading } from '#domain/bulk-sql.ts';
import { enrolmentColumns, type EnrolmentRow } from '#domain/work/access/enrolments.ts';
import { sharesGrades } from '#domain/work/access/sharing.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';
import { applyingDates, datesUnder, firstDates, type OtherDates } from './other-dates.ts';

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
  /** Whether an instructor has set their points, which no work then changes. */
  isAdjusted: boolean;
}

/** The cohort's learners by name, or those `among` some accounts. Homework's include former ones whose grades stay. */
export async function readLearnerHolders(
  reading: Reading,
  cohortId: string,
  assignment: Assignment,
  among?: readonly string[],
): Promise<LearnerHolder[]> {
  const { supervised } = assignment;
  const rows = await reading.$queryRaw<(EnrolmentRow & Pick<LearnerHolder, 'id' | 'name' | 'email'>)[]>`
    select person.id, person.name, person.email, ${enrolmentColumns(asCohort(cohortId), among)}
    from "Membership" m join "Account" person on person.id = m."accountId" and person."removedAt" is null
    where m."cohortId" = ${cohortId}::uuid and m.role = 'learner' and ${isAmong('m."accountId"', among)}
      and (m."leftAt" is null or ${!supervised}::boolean and ${sharesGrades})
    order by person.name, person.id`;
  const ofIt = <One extends { assignment: string }>(all: readonly One[] | null): One[] =>
    all?.filter((one) => one.assignment === assignment.id) ?? [];
  return rows.map(({ id, name, email, windows, sittings, adjustments }) => {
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
      isAdjusted: ofIt(adjustments).some(({ points }) => points !== null),
    };
  });
}

/** The roster's sections, even before anyone has joined, and those that it has lost but that still have a window. */
export async function readSectionHolders(
  reading: Prisma.TransactionClient,
  cohortId: string,
  assignment: Assignment,
): Promise<SectionHolder[]> {
  const listed = await reading.invitation.groupBy({ by: ['section'], where: { cohortId } });
  const windows = await reading.otherWindow.findMany({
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
