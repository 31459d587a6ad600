/** Reads the grades of a course's learners, including those who have never come. */
import { gradesOf, type Grade } from '#content/course/grade.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readFinalGrades } from '#domain/grade/final-grades.ts';
import { readEnrolments, readSectionEnrolments } from '#domain/work/access/enrolments.ts';
import { cohortReader } from '#domain/work/access/reader.ts';
import { readWork } from '#domain/work/standing/graded-work.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import type { Round } from './round.ts';

/** Somebody who gets scores. Without an account they have no work, and only their section's dates matter. */
export interface Person {
  accountId: string | null;
  section: string | null;
}

export interface Source {
  /** All that the grades depend on, apart from the time. It is cheap to read. */
  inputs: unknown;
  /** Each person's grades, from exactly those inputs. Undefined if the cohort holds none. */
  grade(): Promise<(readonly Grade[] | undefined)[]>;
}

type AccountsSource = { inputs: unknown; grade(): Promise<Map<string, readonly Grade[]>> };

/** `at` is the time of archiving if the grades `areFinal`. */
export async function readSource(
  round: Round,
  people: readonly Person[],
  at: Date,
  areFinal: boolean,
): Promise<Source> {
  const cohort = cohortReader(round.database, round.course.cohortId);
  const course = await readCourse(round.database, cohort.id);
  const ids = [...new Set(people.flatMap(({ accountId }) => accountId ?? []))];
  const cells = people.filter(({ accountId }) => accountId === null).map(({ section }) => section);
  const sections = cells.length > 0 ? [...(await readSectionEnrolments(cohort, course.zone, cells))] : [];

  const final = (): AccountsSource => ({
    inputs: at,
    async grade() {
      const kept = await readFinalGrades(cohort, ids);
      return new Map([...(kept?.learners ?? [])].map(([id, { grades }]) => [id, grades]));
    },
  });

  /** It reads the enrolments before the work, for the reason that `readGradesUnder` gives. */
  async function running(): Promise<AccountsSource> {
    const enrolments = await readEnrolments(cohort, course.zone, ids);
    const versions = await readVersions(cohort, ids);
    return {
      inputs: ids.map((id) => [enrolments.get(id), versions.byLearner.get(id)]),
      async grade() {
        const work = await readWork(versions, [{ course, enrolments }]);
        // A learner may have left between the two reads.
        const graded = [...enrolments].filter(([id]) => work.has(id));
        return new Map(graded.map(([id, one]) => [id, gradesOf(work.get(id)!, course, one, at.getTime())]));
      },
    };
  }

  const accounts = areFinal ? final() : await running();
  return {
    inputs: [course, sections, accounts.inputs],
    async grade() {
      const byAccount = await accounts.grade();
      const bySection = new Map(sections.map(([cell, one]) => [cell, gradesOf([], course, one, at.getTime())]));
      return people.map(({ accountId, section }) => (accountId ? byAccount.get(accountId) : bySection.get(section)));
    },
  };
}
