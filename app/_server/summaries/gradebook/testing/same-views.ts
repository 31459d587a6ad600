/** Checks that every file, answer and page shows a learner the grades that the gradebook has. */
import Papa from 'papaparse';
import { readSheet } from 'read-excel-file/node';
import { expect } from 'vitest';
import type { Grade } from '#content/course/grade.ts';
import { totalOf } from '#content/course/points.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { selectOptionalBoard } from '../../board/select-board.ts';
import { selectGradebookFile, type GradebookFile } from '../files.ts';
import { selectLearnerGrades } from '../learner-grades.ts';
import type { Class } from './random-term.ts';

/** A learner's row of a gradebook. */
export interface Entry {
  cohort: Class;
  learner: Actor;
  /** In the two assignments of the term's kata. No other has points. */
  grades: readonly Grade[];
  left: boolean;
  archived: boolean;
  atMs: number;
}

/** The learner's cells in the first columns whose headings start so. Null for a cell without a score. */
async function cellsIn(name: GradebookFile, headings: string[], { cohort, learner }: Entry) {
  const file = await selectGradebookFile(cohort.instructor, cohort.id, name);
  if ('message' in file) throw new Error(file.message);
  const bytes = Buffer.from(await new Response(file.body).arrayBuffer());
  const cells: unknown[][] = name.endsWith('.xlsx') ? await readSheet(bytes) : Papa.parse<string[]>(String(bytes)).data;
  const [head, ...rows] = cells.map((row) => row.map(String));
  const row = rows.find((one) => one.join().includes(learner.email))!;
  return headings
    .map((heading) => row[head!.findIndex((one) => one.startsWith(heading))])
    .map((cell) => (cell === undefined || ['', '-', 'EX', 'null'].includes(cell) ? null : Number(cell)));
}

export async function expectFilesToAgree(entry: Entry): Promise<void> {
  const { grades, atMs } = entry;
  const figures = grades.map(({ points, exempt }) => (exempt ? null : points));
  const names = grades.map(({ assignment }) => `${assignment.replaceAll('-', '_')}_points`);
  const titles = grades.map(({ title }) => title);
  expect(await cellsIn('gradebook.csv', [...names, 'total'], entry)).toEqual([...figures, totalOf(grades)]);
  expect(await cellsIn('gradebook.xlsx', titles, entry)).toEqual(figures);

  const scores = grades.map(({ points, exempt, adjusted, state, marked, dueMs }) =>
    exempt ||
    (points === 0 &&
      adjusted === 'no' &&
      state !== 'met' &&
      (state === 'in-review' || marked?.awaitsReview || atMs < dueMs! + 60_000))
      ? null
      : points,
  );
  for (const platform of ['canvas', 'moodle', 'brightspace'] as const)
    expect(await cellsIn(`gradebook-${platform}.csv`, titles, entry)).toEqual(scores);
}

export async function expectPagesToAgree({ cohort, learner, grades, left, archived }: Entry): Promise<void> {
  const total = totalOf(grades);
  const gists = grades.map(({ points, state, lateness }) => ({ points, state, lateness }));
  await database().personalToken.deleteMany({ where: { accountId: cohort.instructor.id } });
  const client = await clientOf(cohort.instructor, 'read');
  const row = (await client.all(`/cohorts/${cohort.id}/gradebook`)).find(({ email }) => email === learner.email);
  const [first, further] = grades;
  expect(row).toMatchObject({
    total: grades.some(({ exempt }) => exempt) ? null : total,
    ownTotal: { points: total },
    furtherGrades: further!.exempt ? [] : [gists[1]],
  });
  expect((row.grades ?? row.otherGrades).filter(({ kata }: Grade) => kata === first!.kata)).toMatchObject(
    first!.exempt ? [] : [gists[0]],
  );
  // An archived cohort's page shows the gradebook itself.
  if (archived) return;

  const { columns, rows } = (await selectOptionalBoard(cohort.instructor, cohort.id))!;
  const work = rows.find(({ id }) => id === learner.id)!.work!;
  expect(work.points).toBe(total);
  const placeOf = ({ assignment }: Grade) => columns.findIndex(({ results }) => results.endsWith(`/${assignment}`));
  expect(grades.map((grade) => work.cells[placeOf(grade)])).toMatchObject(gists);
  const place = await selectOptionalPlace(cohort.instructor, cohort.id, learner.id);
  expect((await selectLearnerGrades(place!))!.grades).toEqual(expect.arrayContaining([...grades]));
  const { calendars } = (await selectProgress(learner)).course;
  expect(calendars.find((course) => course.cohort === cohort.name)?.earned).toBe(left ? undefined : total);
}
