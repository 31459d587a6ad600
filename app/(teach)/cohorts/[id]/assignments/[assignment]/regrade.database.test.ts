// @slow
/** An assignment's regrade, as instructors and learners see it. Its results are stored, without the judge. */
import { expect, it, vi } from 'vitest';
import HomePage from '#app/(learn)/(home)/page.tsx';
import SubmissionPage from '#app/(learn)/submissions/[id]/page.tsx';
import { afterExam, holding, ownRule, readAfterExam, someOwnTerm } from '#app/(teach)/testing/own-term.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { addOwnVersion } from '#domain/kata/testing/own-kata.ts';
import { readVersion } from '#domain/kata/read-version.ts';
import { storeRegrade } from '#domain/work/regrade/testing/store-regrade.ts';
import { readOwnWork } from '#domain/work/standing/learner-work.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { decideRegrade, startRegrade } from '#server/cohorts/regrade/regrade.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { ownLists } from '#server/summaries/own-data/download.ts';
import { raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import ResultsPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const rules = [{ id: ownRule, title: 'Each zebra counts once', bonus: false, outcome: 'broken' as const }];
const failing = (held: number): Verdict => ({ ...holding(held), rules, version: 2 });
const passing: Verdict = { ...pass, version: 2 };
const ourError = internalErrorVerdict({ id: '', kata: '' });

/** In the final, Ada has 40 points and Ben 24. The kata has had a second version since. */
async function mendedTerm() {
  const term = await someOwnTerm();
  const { cohortId, kata, exam, instructor, ada } = term;
  const upload = async () => addOwnVersion(database(), kata, (await readVersion(database(), kata, 1)).files);
  await upload();
  const where = { accountId: ada.id, attempt: { sitting: 1 } };
  const key = { cohort: cohortId, assignment: exam };
  return {
    ...term,
    key,
    upload,
    adas: await database().submission.findFirstOrThrow({ where, include: { attempt: true } }),
    page: (reader = instructor) => readAfterExam(ResultsPage, reader, { params: { id: cohortId, assignment: exam } }),
    store: (verdicts: Record<string, Verdict>, apply?: 'gains' | 'both') =>
      storeRegrade(database(), { cohortId, assignment: exam, kata }, verdicts, apply),
    decide: (regrade: string, apply: 'gains' | 'both' | 'nothing') =>
      afterExam(() => decideRegrade(instructor, { ...key, regrade, apply })),
    /** In the homework and the final. */
    async points({ id }: Actor) {
      const { learners } = await afterExam(() => readGrades(asCohort(cohortId), [id]));
      return learners.get(id)!.grades.map(({ points }) => points);
    },
  };
}

it('an instructor reads which versions gave the points, and who would gain and lose', async () => {
  const { instructor, key, page, store, decide, adas, last, points, ada, ben } = await mendedTerm();
  expect((await page()).text).toContain('The points come from version 1 (2 learners). The newest is version 2.');

  await startRegrade(instructor, { ...key, excluded: [ownRule] });
  expect((await page()).text).toMatch(/being judged by version 2 without “\s*Each zebra counts once\s*”/);
  const { id } = await database().assignmentRegrade.findFirstOrThrow({ where: { cohortId: key.cohort } });
  expect(await decide(id, 'both')).toMatchObject({ message: expect.stringContaining('has not finished') });
  await decide(id, 'nothing');

  const regrade = await store({ [adas.id]: failing(4), [last]: passing });
  const preview = await page();
  expect(preview.text).toMatch(
    /1 learner loses points.*from 40 to 32.*Ada.*1 learner gains points.*from 24 to 40.*Ben/,
  );
  expect(preview.each('button')).toEqual(expect.arrayContaining(['Apply only the gains', 'Apply gains and losses']));
  expect([await points(ada), await points(ben)]).toEqual([
    [10, 40],
    [4, 24],
  ]);

  expect(await decide(regrade, 'both')).toMatchObject({ message: 'Applied the regrade. 2 learners have new points.' });
  expect([await points(ada), await points(ben)]).toEqual([
    [10, 32],
    [4, 40],
  ]);
  expect((await page()).text).toMatch(
    /version 2 \(2 learners\).*with gains and losses.*Each zebra counts once 1 learner, 8 points lost/,
  );
  expect(await decide(regrade, 'gains')).toMatchObject({ kind: 'refused' });
});

it('a learner reads why their points fell, and the rule once the exam’s verdicts are released', async () => {
  const { cohortId, kata, exam, store, adas, ada } = await mendedTerm();
  await store({ [adas.id]: failing(4) }, 'both');
  const submission = () => readAfterExam(SubmissionPage, ada, { params: { id: adas.id } });
  const ownData = () => afterExam(async () => ownLists['regradedResults']!(asViewer(ada)));
  const hidden = await readAfterExam(HomePage, ada);
  expect(hidden.text).toContain('by version 2 of the kata, which lowered your points from 40 to 32.');
  expect(hidden.html + (await submission()).html).not.toContain('Each zebra counts once');
  expect(await ownData()).toEqual([]);

  await database().assignment.updateMany({ where: { cohortId, id: exam }, data: { releases: { [kata]: 'verdicts' } } });
  const home = await readAfterExam(HomePage, ada);
  expect(home.text).toMatch(/from 40 to 32\. Your code breaks the rule “\s*Each zebra/);
  expect(home.targetsOf('See the submission')).toEqual([`/submissions/${adas.id}`]);
  expect((await submission()).text).toMatch(
    /Regraded for Final\s*: it does not pass, and 4 stages earn a share.*Each zebra counts once/,
  );
  expect(await ownData()).toMatchObject([{ submissionId: adas.id, held: 4, rule: ownRule }]);
});

it('if a pass falls, the attempt’s next pass or best failure counts', async () => {
  const { cohortId, kata, instructor, member, points } = await mendedTerm();
  const cy = await member('Cy');
  const attempt = await pastAttempt(cy, { kata, contract: 1 });
  await judged(attempt, 1, holding(3));
  const first = await judged(attempt, 2, pass);
  const second = await judged(attempt, 3, pass);
  const regrade = (id: string) =>
    storeRegrade(database(), { cohortId, assignment: kata, kata }, { [id]: failing(1) }, 'both');
  await regrade(first);
  expect(await points(cy)).toEqual([10, 0]);
  await regrade(second);
  expect(await points(cy)).toEqual([6, 0]);
  const { text } = await readAfterExam(ResultsPage, instructor, { params: { id: cohortId, assignment: kata } });
  expect(text).toMatch(/All stages hold\s*1\s*learner.*Median 5:00/);
});

it('a later regrade’s gains neither restore nor deepen a loss, and its losses can undo a gain', async () => {
  const { store, adas, ada, points } = await mendedTerm();
  const after = async (verdict: Verdict, apply: 'gains' | 'both') => {
    await store({ [adas.id]: verdict }, apply);
    return (await points(ada))[1];
  };
  expect(await after(failing(2), 'both')).toBe(16);
  expect(await after(failing(1), 'gains')).toBe(16);
  expect(await after(ourError, 'both')).toBe(16);
  expect(await after(passing, 'gains')).toBe(40);
  expect(await after(failing(3), 'both')).toBe(24);
});

it('a learner loses nothing if the judge failed on another of their submissions', async () => {
  const { store, adas, ada, points } = await mendedTerm();
  await store({ [adas.id]: failing(2), [await judged(adas.attempt, 11, holding(1))]: ourError }, 'both');
  expect(await points(ada)).toEqual([10, 40]);
});

it('the gains alone give no verdict to a resit that would replace more points', async () => {
  const { cohortId, kata, exam, store, ben, points } = await mendedTerm();
  const resit = await storeSitting(ben, cohortId, {
    kata,
    assignment: exam,
    sitting: 2,
    endedAt: examMinute(30),
    end: 'expired',
  });
  const id = await judged(resit, 1, ourError);
  await store({ [id]: failing(1) }, 'gains');
  expect(await points(ben)).toEqual([4, 24]);
  await store({ [id]: failing(1) }, 'both');
  expect(await points(ben)).toEqual([4, 8]);
});

it('adjusted points stand', async () => {
  const { cohortId, exam, page, store, decide, adas, ada, points } = await mendedTerm();
  const given = { points: 38, outOf: 40, fraction: 1, reason: 'Late start.', createdAt: new Date() };
  await database().adjustment.create({ data: { cohortId, accountId: ada.id, assignment: exam, ...given } });
  const regrade = await store({ [adas.id]: failing(1) });
  expect((await page()).text).toContain('Nobody’s points would change. 1 adjusted grade would stay as you set it.');
  await decide(regrade, 'both');
  expect(await points(ada)).toEqual([10, 38]);
});

it('a loss changes neither the learner’s own work nor another cohort’s points', async () => {
  const here = await someTerm();
  const there = await someTerm();
  const ada = await here.member('Ada');
  const place = { accountId: ada.id, role: 'learner', sharesSince: new Date(0) } as const;
  await database().membership.create({ data: { cohortId: there.cohortId, ...place } });
  await database().assignment.updateMany({
    where: { cohortId: { in: [here.cohortId, there.cohortId] }, kata: raft },
    data: { title: 'Raft' },
  });
  const id = await judged(await pastAttempt(ada, { kata: raft }), 1, pass);
  const before = await readOwnWork(asViewer(ada));
  await storeRegrade(database(), { cohortId: here.cohortId, assignment: raft, kata: raft }, { [id]: failure }, 'both');

  const pointsIn = async ({ cohortId }: typeof here) =>
    (await readGrades(asCohort(cohortId))).learners.get(ada.id)!.grades.find(({ kata }) => kata === raft)!.points;
  expect([await pointsIn(here), await pointsIn(there)]).toEqual([0, 20]);
  expect(await readOwnWork(asViewer(ada))).toEqual(before);
  const seenBy = async ({ instructor }: typeof here) =>
    (await readPage(SubmissionPage, instructor, { params: { id } })).text;
  expect(await seenBy(here)).toContain('Regraded for');
  expect(await seenBy(there)).not.toContain('Regraded for');
});

it('a gain counts in an attempt that its learner gave up because it had not passed', async () => {
  const { cohortId, kata, member, points } = await mendedTerm();
  await database().assignment.updateMany({ where: { cohortId, id: kata }, data: { partial: false } });
  const cy = await member('Cy');
  const id = await judged(await pastAttempt(cy, { kata, end: 'abandoned' }), 1, holding(0));
  await storeRegrade(database(), { cohortId, assignment: kata, kata }, { [id]: passing }, 'gains');
  expect(await points(cy)).toEqual([10, 0]);
});

it('the site refuses an outdated regrade, an unknown rule, all rules, and an assistant', async () => {
  const { cohortId, instructor, key, page, store, decide, upload, last } = await mendedTerm();
  const regrade = await store({ [last]: passing });
  await upload();
  expect((await page()).each('button')).toContain('Regrade again');
  expect(await decide(regrade, 'gains')).toMatchObject({ message: 'The kata has a newer version. Regrade again.' });

  const start = async (...excluded: string[]) => (await startRegrade(instructor, { ...key, excluded })).message;
  expect(await start('toString')).toContain('no such rule');
  expect(await start(ownRule, 'never-too-high', 'all-counted', 'answered')).toContain('Keep a rule');
  await database().membership.updateMany({ where: { cohortId, role: 'instructor' }, data: { assistant: true } });
  expect(await startRegrade(instructor, { ...key, excluded: [] })).toMatchObject({ kind: 'refused' });
  expect((await page()).each('button').join()).not.toMatch(/Regrade|Discard/);
});

it('homework without a clock shows no times, and speaks of no time limit', async () => {
  const { cohortId, kata, instructor, member } = await mendedTerm();
  await member('Cy');
  const text = async () =>
    (await readAfterExam(ResultsPage, instructor, { params: { id: cohortId, assignment: kata } })).text;
  expect(await text()).toMatch(/No judged submission in time.*Time to pass/);
  await database().assignment.updateMany({ where: { cohortId, id: kata }, data: { timed: false } });
  expect(await text()).toContain('No judged submission 1 learner');
  expect(await text()).not.toContain('Time to pass');
});

it('the site refuses to regrade more than 30,000 submissions @slow', async () => {
  const { instructor, key, adas } = await mendedTerm();
  await database().$executeRaw`
    insert into "Submission" (id, "accountId", kata, "attemptId", language, source)
    select gen_random_uuid(), "accountId", kata, "attemptId", language, source
    from "Submission", generate_series(1, 30000) where id = ${adas.id}::uuid`;
  const { message } = await startRegrade(instructor, { ...key, excluded: [] });
  expect(message).toContain('a regrade judges at most 30,000');
});
