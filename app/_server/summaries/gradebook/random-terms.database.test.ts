// @slow
/** Plays seeded terms in two cohorts, and checks every grade after every turn. */
import Papa from 'papaparse';
import { readSheet } from 'read-excel-file/node';
import { expect, test } from 'vitest';
import { titleOf, type Grade } from '#content/course/grade.ts';
import { requiredKatas } from '#content/standing/required-katas.ts';
import { isFull } from '#contract/testing/depth.ts';
import { now, withClock } from '#domain/clock.ts';
import { randomOf } from '#grader/sim/random.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { selectOptionalBoard } from '../board/select-board.ts';
import { isGraded } from './gradebook.ts';
import { selectLearnerGrades } from './learner-grades.ts';
import { selectGradebook, selectGradebookFile, type GradebookFile } from './select-gradebook.ts';
import { openTerm, takeTurn, type Act, type Class } from './testing/random-term.ts';

withServerDatabase();

const katas = [...requiredKatas, 'payments-on-redis'];
const turns = 120;
/** Turns are five seconds apart, so the kata falls due in mid-term. */
const timeOf = (turn: number) => new Date(Date.parse('2026-03-02T10:00Z') + turn * 5000);
const due = '2026-03-02T10:04';

interface Entry {
  cohort: Class;
  learner: Actor;
  grade: Grade;
  left: boolean;
  archived: boolean;
  atMs: number;
}

async function entriesOf(cohort: Class, learners: Actor[], kata: string): Promise<Entry[]> {
  const found = await selectGradebook(cohort.instructor, cohort.id);
  if (found.kind === 'refused') throw new Error(found.message);
  const { archivedAt } = await database().cohort.findUniqueOrThrow({ where: { id: cohort.id } });
  const { rows, atMs } = found.gradebook;
  expect(rows.filter(isGraded)).toHaveLength(learners.length);
  return learners.map((learner) => {
    const { grades, left } = rows.filter(isGraded).find(({ id }) => id === learner.id)!;
    return {
      cohort,
      learner,
      grade: grades.find((one) => one.kata === kata)!,
      left,
      archived: archivedAt !== null,
      atMs,
    };
  });
}

/** The learner's cell in the first column whose heading starts so. Null if it has no score. */
async function cellIn(name: GradebookFile, heading: string, { cohort, learner }: Entry): Promise<number | null> {
  const file = await selectGradebookFile(cohort.instructor, cohort.id, name);
  if ('message' in file) throw new Error(file.message);
  const bytes = Buffer.from(await new Response(file.body).arrayBuffer());
  const cells: unknown[][] = name.endsWith('.xlsx') ? await readSheet(bytes) : Papa.parse<string[]>(String(bytes)).data;
  const [head, ...rows] = cells.map((row) => row.map(String));
  const cell = rows.find((row) => row.join().includes(learner.email))![
    head!.findIndex((one) => one.startsWith(heading))
  ];
  return cell === '' || cell === '-' ? null : Number(cell);
}

async function expectFilesToAgree(entry: Entry): Promise<void> {
  const { kata, points, adjusted, state, dueMs } = entry.grade;
  const title = titleOf({ kata });
  expect(await cellIn('gradebook.csv', `${kata.replaceAll('-', '_')}_points`, entry)).toBe(points);
  expect(await cellIn('gradebook.csv', 'total', entry)).toBe(points);
  expect(await cellIn('gradebook.xlsx', title, entry)).toBe(points);
  const zeroWaits = points === 0 && adjusted === 'no' && (state === 'in-review' || entry.atMs < dueMs! + 60_000);
  for (const platform of ['canvas', 'moodle', 'brightspace'] as const)
    expect(await cellIn(`gradebook-${platform}.csv`, title, entry)).toBe(zeroWaits ? null : points);
}

async function expectPagesToAgree({ cohort, learner, grade, left, archived }: Entry): Promise<void> {
  const { kata, points, state, lateness } = grade;
  await database().personalToken.deleteMany({ where: { accountId: cohort.instructor.id } });
  const client = await clientOf(cohort.instructor, 'read');
  const row = (await client.all(`/cohorts/${cohort.id}/gradebook`)).find(({ email }) => email === learner.email);
  expect(row.total).toBe(points);
  expect(row.grades).toContainEqual(expect.objectContaining({ kata, points, state, lateness }));
  // An archived cohort's page shows the gradebook itself.
  if (archived) return;

  const { columns, rows } = (await selectOptionalBoard(cohort.instructor, cohort.id))!;
  const work = rows.find(({ id }) => id === learner.id)!.work!;
  expect(work.points).toBe(points);
  expect(work.cells[columns.findIndex((column) => column.kata === kata)]).toMatchObject({ points, state, lateness });
  const place = await selectOptionalPlace(cohort.instructor, cohort.id, learner.id);
  expect((await selectLearnerGrades(place!))!.grades).toContainEqual(grade);
  const { scores } = (await selectProgress(learner)).course;
  expect(scores.find((score) => score.cohort === cohort.name)?.earned).toBe(left ? undefined : points);
}

async function expectChangeToBeAllowed(act: Act, before: Entry, after: Entry): Promise<void> {
  const { cohort, learner, grade } = after;
  const logged = await database().change.findMany({ where: { cohortId: cohort.id, aboutId: learner.id, at: now() } });
  if (before.archived && after.archived) expect(grade).toEqual(before.grade);
  if (['leave', 'dismiss', 'archive'].includes(act)) expect(grade.points).toBe(before.grade.points);
  if (after.left && ['submit', 'finish', 'write'].includes(act)) expect(grade.earned).toBe(before.grade.earned);
  if (before.grade.adjusted !== 'no' && act !== 'adjust' && act !== 'undo')
    expect(grade.points).toBe(before.grade.points);
  if (before.left !== after.left && act !== 'restore') expect(logged).toHaveLength(1);
  if (grade.points < before.grade.points || grade.earned < before.grade.earned) {
    expect(['review', 'adjust', 'undo']).toContain(act);
    expect(new Set(logged.map(({ byId }) => byId))).toEqual(new Set([cohort.instructor.id]));
  }
}

const gistOf = ({ grade, left, archived }: Entry): string =>
  [grade.points, grade.state, grade.adjusted, left, archived].join();

const kindOf = ({ grade, left, archived }: Entry): string =>
  [grade.points > 0, grade.state, grade.lateness, grade.adjusted, left, archived].join();

/** Returns what changed the grades. */
async function playTerm(seed: number): Promise<string[]> {
  const random = randomOf(seed);
  const kata = katas[seed % katas.length]!;
  const { learners, cohorts } = await withClock(timeOf(0), () => openTerm(kata, due));
  const read = async () => (await Promise.all(cohorts.map((cohort) => entriesOf(cohort, learners, kata)))).flat();
  const seen: string[] = [];
  const compared = new Set<string>();
  let entries = await withClock(timeOf(0), read);
  for (let turn = 1; turn <= turns; turn += 1)
    await withClock(timeOf(turn), async () => {
      const learner = learners[random.chance(0.8) ? 0 : 1]!;
      const act = await takeTurn({ random, kata, learner, cohort: random.pick(cohorts) });
      const earlier = entries;
      entries = await read();
      for (const [index, after] of entries.entries()) {
        const before = earlier[index]!;
        await expectChangeToBeAllowed(act, before, after);
        if (gistOf(before) === gistOf(after) && turn < turns) continue;
        const move = ['lowers', 'keeps', 'raises'][Math.sign(after.grade.points - before.grade.points) + 1];
        seen.push(`${act} ${move}`, `${kata} ${after.grade.state}`);
        // Reading every view is costly, so CI does it once for each kind of grade in a term.
        if (!isFull && compared.has(kindOf(after))) continue;
        compared.add(kindOf(after));
        await expectFilesToAgree(after);
        await expectPagesToAgree(after);
      }
    }).catch((cause: unknown) => {
      throw new Error(`Seed ${seed} failed in turn ${turn}.`, { cause });
    });
  return seen;
}

test(
  'only its own instructor’s logged act lowers a cohort’s grade, and every view agrees',
  { timeout: 300_000 },
  async () => {
    const seen: string[] = [];
    for (const seed of [0, 1, 2, 8, 4]) seen.push(...(await playTerm(seed)));
    const moves = [
      'review lowers',
      'adjust lowers',
      'undo lowers',
      'submit raises',
      'rejoin raises',
      'archive keeps',
      'leave keeps',
    ];
    expect([...moves, ...katas.map((kata) => `${kata} met`)].filter((one) => !seen.includes(one))).toEqual([]);
  },
);

test('the same holds in fifty more terms @full', { timeout: 1_800_000 }, async () => {
  for (let seed = 100; seed < 150; seed += 1) expect(await playTerm(seed)).not.toEqual([]);
});
