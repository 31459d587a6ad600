// @slow
/** Plays seeded terms in two cohorts that each set a kata twice, and seeded exams. It checks every grade after every turn. */
import { expect, test } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Grade } from '#content/course/grade.ts';
import { requiredKatas } from '#content/standing/required-katas.ts';
import { isFull } from '#contract/testing/depth.ts';
import { now, withClock } from '#domain/clock.ts';
import { randomOf } from '#grader/sim/random.ts';
import { joinCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { isGraded } from './gradebook.ts';
import { selectGradebook } from './select-gradebook.ts';
import { expectedCredits } from './testing/expected-credit.ts';
import { playExam } from './testing/random-exam.ts';
import { copyOf, openTerm, takeTurn, termDay, type Act, type Class } from './testing/random-term.ts';
import { expectFilesToAgree, expectPagesToAgree, type Entry } from './testing/same-views.ts';

withServerDatabase();

const katas = [...requiredKatas, 'payments-on-redis'];
const turns = 100;
/** A term lasts ten minutes, and its assignments open, fall due and close within them. */
const timeOf = (turn: number) => new Date(Date.parse(`${termDay}T10:00Z`) + turn * 6000);

async function entriesOf(cohort: Class, learners: Actor[], kata: string): Promise<Entry[]> {
  const found = await selectGradebook(cohort.instructor, cohort.id);
  if (found.kind === 'refused') throw new Error(found.message);
  const { archivedAt } = await database().cohort.findUniqueOrThrow({ where: { id: cohort.id } });
  const { rows, atMs } = found.gradebook;
  expect(rows.filter(isGraded)).toHaveLength(learners.length);
  return learners.map((learner) => {
    const { grades, left } = rows.filter(isGraded).find(({ id }) => id === learner.id)!;
    const own = grades.filter((one) => one.kata === kata);
    return { cohort, learner, grades: own, left, archived: archivedAt !== null, atMs };
  });
}

async function expectChangeToBeAllowed(act: Act, before: Entry, after: Entry): Promise<void> {
  const { cohort, learner } = after;
  const logged = () => database().change.findMany({ where: { cohortId: cohort.id, aboutId: learner.id, at: now() } });
  if (before.archived && after.archived) expect(after.grades).toEqual(before.grades);
  if (before.left !== after.left && act !== 'restore') expect(await logged()).toHaveLength(1);
  for (const [index, grade] of after.grades.entries()) {
    const old = before.grades[index]!;
    if (['leave', 'dismiss', 'archive'].includes(act)) expect(grade.points).toBe(old.points);
    if (after.left && ['submit', 'finish', 'write'].includes(act)) expect(grade.earned).toBe(old.earned);
    if ((old.adjusted !== 'no' || old.exempt) && act !== 'adjust' && act !== 'undo')
      expect(grade.points).toBe(old.points);
    // A stored regrade bypasses the page that logs it.
    if ((grade.points < old.points || grade.earned < old.earned) && act !== 'regradeBoth') {
      expect(['review', 'adjust', 'undo', 'setDates', 'removeDates']).toContain(act);
      expect(new Set((await logged()).map(({ byId }) => byId))).toEqual(new Set([cohort.instructor.id]));
    }
  }
}

async function expectWindowsToDecide({ cohort, learner, grades }: Entry): Promise<void> {
  const credits = await expectedCredits(cohort.id, learner.id, grades[0]!.kata);
  expect(grades).toMatchObject(credits.map(({ expected }) => expected));
  for (const [index, { outside, earned, state, marked }] of grades.entries())
    if (outside)
      expect({ ...credits[index]!.withoutDates, submittedMs: undefined }).not.toEqual({ earned, state, marked });
}

/** Returns the copy. */
async function expectCopyToBeFresh(cohort: Class, kata: string): Promise<Class> {
  const day = '2026-11-09';
  const copy = await copyOf(cohort, `After ${cohort.name}`, day);
  const rowsOf = (cohortId: string) =>
    database().assignment.findMany({ where: { cohortId, kata }, omit: { cohortId: true }, orderBy: { number: 'asc' } });
  const titled = (await rowsOf(cohort.id)).map((row) => ({ ...row, title: row.title ?? findKata(kata)!.title }));
  expect(await rowsOf(copy.id)).toEqual(JSON.parse(JSON.stringify(titled).replaceAll(termDay, day)));
  const people = { memberships: { select: { accountId: true } }, adjustments: true, otherWindows: true };
  expect(await database().cohort.findUnique({ where: { id: copy.id }, select: people })).toEqual({
    memberships: [{ accountId: cohort.instructor.id }],
    adjustments: [],
    otherWindows: [],
  });
  return copy;
}

const gistOf = ({ grades, left, archived }: Entry): string =>
  [
    ...grades.flatMap(({ points, exempt, state, adjusted, outside }) => [points, exempt, state, adjusted, outside]),
    left,
    archived,
  ].join();

const kindsOf = ({ grades, left, archived }: Entry): string[] =>
  grades.map(({ points, exempt, late, state, lateness, adjusted }) =>
    [points > 0, exempt, Boolean(late?.gained), state, lateness, adjusted, left || archived, archived].join(),
  );

/** The cases that a turn has reached. */
function casesIn(act: Act, before: Entry, { cohort, grades }: Entry): string[] {
  const isMet = ({ state }: Grade): boolean => state === 'met';
  const perGrade = grades.flatMap(
    ({ kata, points, exempt, late, untimed, state, outside, lateness, closesMs }, index) => [
      `${act} ${['lowers', 'keeps', 'raises'][Math.sign(points - before.grades[index]!.points) + 1]}`,
      `${kata} ${state}`,
      `${cohort.name} ${state}`,
      ...(closesMs === null ? [] : [outside ?? `${state} ${lateness}`]),
      ...(outside && points > 0 ? ['stages beside better work outside'] : []),
      ...(exempt ? ['exempt'] : []),
      ...(late?.gained ? [late.onTime > 0 ? 'partly late credit' : 'late credit'] : []),
      ...(untimed && state === 'met' ? ['met without a clock'] : []),
    ],
  );
  return [...perGrade, `${grades.filter(isMet).length} of 2 met`];
}

/** Returns the cases that it reached. `compared` collects the kinds of grade whose views have been read. */
async function playTerm(seed: number, compared = new Set<string>()): Promise<string[]> {
  const random = randomOf(seed);
  const kata = katas[seed % katas.length]!;
  const { learners, cohorts } = await withClock(timeOf(0), () => openTerm(kata, random.chance(0.5)));
  const read = async () => (await Promise.all(cohorts.map((cohort) => entriesOf(cohort, learners, kata)))).flat();
  const seen: string[] = [];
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
        const isChanged = gistOf(before) !== gistOf(after) || turn === turns;
        // A grade that wrongly stays the same shows at the next tenth turn.
        if (!after.archived && (isChanged || isFull || turn % 10 === 0)) await expectWindowsToDecide(after);
        if (!isChanged) continue;
        seen.push(...casesIn(act, before, after));
        // Reading every view is costly, so CI does it once for each kind of grade.
        if (!isFull && kindsOf(after).every((kind) => compared.has(kind))) continue;
        for (const kind of kindsOf(after)) compared.add(kind);
        await expectFilesToAgree(after);
        await expectPagesToAgree(after);
      }
    }).catch((cause: unknown) => {
      throw new Error(`Seed ${seed} failed in turn ${turn}.`, { cause });
    });

  await withClock(timeOf(turns + 1), async () => {
    await expectCopyToBeFresh(cohorts[0]!, kata);
    const nextTerm = await expectCopyToBeFresh(cohorts[1]!, kata);
    await joinCohort(learners[0]!, nextTerm.joinCode);
    const [repeater] = await entriesOf(nextTerm, learners.slice(0, 1), kata);
    expect(repeater!.grades).toMatchObject([{ points: 0 }, { points: 0 }]);
    if (repeater!.grades[0]!.outside) seen.push('a repeater starts again');
  });
  return seen;
}

const cases = [
  ...['review', 'adjust', 'undo', 'setDates', 'regradeBoth'].map((act) => `${act} lowers`),
  ...['submit', 'rejoin', 'setDates', 'regradeGains', 'regradeBoth'].map((act) => `${act} raises`),
  ...['archive', 'leave'].map((act) => `${act} keeps`),
  ...[...katas, 'Upgraded', 'Copied', '1 of 2', '2 of 2'].map((what) => `${what} met`),
  'early',
  'met not-late',
  'met late',
  'after-close',
  'stages beside better work outside',
  'a repeater starts again',
  'exempt',
  'late credit',
  'partly late credit',
  'met without a clock',
];

test(
  'windows decide what counts, only its own instructor’s logged act lowers a grade, and every view agrees',
  { timeout: 300_000 },
  async () => {
    const seen: string[] = [];
    const compared = new Set<string>();
    for (const seed of [0, 1, 12, 18, 4]) seen.push(...(await playTerm(seed, compared)));
    expect(cases.filter((one) => !seen.includes(one))).toEqual([]);
  },
);

test('the last judged sitting earns an exam’s points, by its own kata’s stages and after any regrade', async () => {
  const seen: string[] = [];
  for (let seed = 0; seed < (isFull ? 40 : 6); seed += 1) seen.push(...(await playExam(seed)));
  const wanted = ['resit on another kata', 'resit lowers', 'gains raises', 'both lowers', 'both raises', 'exempt'];
  expect(wanted.filter((one) => !seen.includes(one))).toEqual([]);
}, 600_000);

test('windows and logged acts decide in fifty more terms @full', async () => {
  for (let seed = 100; seed < 150; seed += 1) expect(await playTerm(seed)).not.toEqual([]);
});
