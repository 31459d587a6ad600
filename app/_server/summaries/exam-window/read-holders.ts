/** Reads who can have another window for an exam, and the one that they have. Checks no policy. */
import { sectionsAmong } from '#contract/roster/sections.ts';
import type { ExamKey } from '#contract/teaching/exam-window.ts';
import type { Prisma } from '#prisma/generated/client.ts';

export interface OtherWindow {
  id: string;
  opens: string;
  closes: string;
  sitting: number;
}

export interface SectionHolder {
  name: string;
  window: OtherWindow | null;
}

export interface LearnerHolder extends SectionHolder {
  id: string;
  email: string;
  /** How often they have started the exam. */
  sittings: number;
  isWriting: boolean;
  /** Whether an instructor has set their points, which no sitting then changes. */
  isAdjusted: boolean;
}

/** The cohort's present learners, by name, or only the one with this `id`. */
export const readLearnerHolders = (
  reading: Prisma.TransactionClient,
  { cohort, kata }: ExamKey,
  id: string | null = null,
): Promise<LearnerHolder[]> => reading.$queryRaw`
  select person.id, person.name, person.email, sat.*,
    (select json_build_object('id', id, 'opens', opens, 'closes', closes, 'sitting', sitting) from "ExamWindow"
      where "accountId" = person.id and "cohortId" = m."cohortId" and kata = ${kata}) as "window",
    person.id in (select "accountId" from "Adjustment"
      where "cohortId" = ${cohort}::uuid and kata = ${kata} and points is not null) as "isAdjusted"
  from "Membership" m join "Account" person on person.id = m."accountId" and person."removedAt" is null,
    lateral (
      select coalesce(max(sitting), 0) as sittings, count(*) > count("endedAt") as "isWriting" from "Attempt"
      where "examCohortId" = m."cohortId" and "accountId" = person.id and kata = ${kata} and sitting is not null) as sat
  where m."cohortId" = ${cohort}::uuid and m.role = 'learner' and m."leftAt" is null
    and (${id}::uuid is null or person.id = ${id}::uuid)
  order by person.name, person.id`;

/** The roster's sections, even before anyone has joined, and those that it has lost but that still have a window. */
export async function readSectionHolders(
  reading: Prisma.TransactionClient,
  { cohort: cohortId, kata }: ExamKey,
): Promise<SectionHolder[]> {
  const listed = await reading.invitation.groupBy({ by: ['section'], where: { cohortId } });
  const windows = await reading.otherWindow.findMany({
    where: { cohortId, kata, accountId: null },
    select: { id: true, opens: true, closes: true, sitting: true, section: true },
  });
  const names = sectionsAmong(
    listed.map(({ section }) => section),
    windows.map(({ section }) => section!),
  );
  return names.map((name) => ({ name, window: windows.find(({ section }) => section === name) ?? null }));
}
