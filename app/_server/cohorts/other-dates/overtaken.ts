/** Names the learners whose other dates a save has overtaken, so that none is left behind unnoticed. Checks no policy. */
import { findAssignment, type Assignment, type Course, type WallDates } from '#content/course/course.ts';
import { dateNames } from '#content/course/terms.ts';
import { isolated } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { isOvertaken } from './other-dates.ts';
import { readLearnerHolders, readSectionHolders, type LearnerHolder, type SectionHolder } from './read-holders.ts';

const sectionsMax = 10;
const learnersMax = 20;

/** After a change to the course. Empty if it overtook nobody. */
export async function overtakenByCourse(
  reading: Prisma.TransactionClient,
  { cohort, before, after }: { cohort: string; before: Course; after: Course },
): Promise<string> {
  const isMoved = (was: Assignment | undefined, is: Assignment): boolean =>
    was?.supervised === is.supervised && dateNames.some((name) => was[name] !== is[name]);
  const is = after.assignments.find((one) => isMoved(findAssignment(before, one.id), one));
  if (is === undefined) return '';
  const was = findAssignment(before, is.id)!;
  const read = async <Holder extends SectionHolder>(readHolders: (assignment: Assignment) => Promise<Holder[]>) =>
    overtakenAmong(await readHolders(was), await readHolders(is), () => [was, is]);
  return overtakenWords(
    await read((assignment) => readSectionHolders(reading, cohort, assignment)),
    await read((assignment) => readLearnerHolders(reading, cohort, assignment)),
  );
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
