/** Reads who can have another window for an exam, and the one that they have. Checks no policy. */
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

const select = { id: true, opens: true, closes: true, sitting: true } as const;

/** The cohort's present learners, by name, or only the one with this `id`. */
export async function readLearnerHolders(
  reading: Prisma.TransactionClient,
  { cohort: cohortId, kata }: ExamKey,
  id?: string,
): Promise<LearnerHolder[]> {
  const accounts = await reading.account.findMany({
    where: { id, removedAt: null, memberships: { some: { cohortId, role: 'learner', leftAt: null } } },
    select: {
      id: true,
      name: true,
      email: true,
      examWindows: { where: { cohortId, kata }, select },
      attempts: { where: { examCohortId: cohortId, kata, sitting: { not: null } }, select: { endedAt: true } },
      adjustments: { where: { cohortId, kata, points: { not: null } }, select: { id: true } },
    },
    orderBy: [{ name: 'asc' }, { id: 'asc' }],
  });
  return accounts.map(({ examWindows, attempts, adjustments, ...person }) => ({
    ...person,
    window: examWindows[0] ?? null,
    sittings: attempts.length,
    isWriting: attempts.some(({ endedAt }) => endedAt === null),
    isAdjusted: adjustments.length > 0,
  }));
}

const inOrder = new Intl.Collator('en-GB', { numeric: true });

/** The roster's sections, even before anyone has joined, and those that it has lost but that still have a window. */
export async function readSectionHolders(
  reading: Prisma.TransactionClient,
  { cohort: cohortId, kata }: ExamKey,
): Promise<SectionHolder[]> {
  const listed = await reading.invitation.groupBy({ by: ['section'], where: { cohortId } });
  const windows = await reading.examWindow.findMany({
    where: { cohortId, kata, accountId: null },
    select: { ...select, section: true },
  });
  const names = new Set([...listed, ...windows].flatMap(({ section }) => section || []));
  return [...names]
    .toSorted(inOrder.compare)
    .map((name) => ({ name, window: windows.find(({ section }) => section === name) ?? null }));
}
