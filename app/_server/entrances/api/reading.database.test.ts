import { expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { exportFiles } from '#contract/api/resources.ts';
import { failedAt, failedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { database } from '#server/database.ts';
import { etcd, explain, pass, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeExam } from '#server/testing/exam.ts';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { clientOf } from './testing/client.ts';

withServerDatabase();

it('the API pages the katas, with the reader’s extra time and only the languages on offer', async () => {
  const learner = await (await someTerm()).member('Ada', { extraMinutes: 5 });
  const katas = await (await clientOf(learner, 'practise')).all('/katas');
  expect(katas.map(({ slug }) => slug)).toEqual(catalogue.map(({ slug }) => slug));
  expect(katas[0]).toMatchObject({ limitMinutes: 25, languages: ['typescript', 'javascript', 'python'] });
});

it('the API pages submissions of the same moment without a gap or a repeat, while more arrive', async () => {
  const actor = await someActor();
  const ids: string[] = [];
  for (let made = 0; made < 5; made++) ids.push((await submitted(actor, startedAt)).id);
  const { all, submit } = await clientOf(actor, 'practise');
  expect((await all('/submissions', submit)).map(({ id }) => id)).toEqual(ids.toSorted().toReversed());
});

it('the API gives a learner their standing, and their instructor every kind of row in the gradebook', async () => {
  const { cohortId, instructor, member, invite } = await someTerm();
  const ada = await member('Ada');
  const shy = await member('Shy', { sharesSince: null });
  await invite('Ada', '007', { accountId: ada.id });
  await invite('Never', '008');
  await invite('Gone', '009', { accountId: (await member('Gone', { leftAt: new Date() })).id });
  for (const learner of [ada, shy]) await pass(learner, raft, '2020-10-26T08:00:00Z');
  await explain(ada, '2020-10-01', instructor);
  const { body } = await (await clientOf(ada, 'read')).ask('/standing');
  expect(body.complete).toBe(false);
  expect(body.requirements).toContainEqual(expect.objectContaining({ katas: [raft], state: 'met', missing: null }));

  const { all } = await clientOf(instructor, 'read');
  expect(await all('/cohorts')).toEqual([
    { id: cohortId, name: 'Autumn', role: 'instructor', assistant: false, archived: false, timeZone: 'Europe/Berlin' },
  ]);
  const rows = await all(`/cohorts/${cohortId}/gradebook`);
  const grades = [
    { kata: raft, points: 20, metAt: '2020-10-26T08:00:00.000Z', dueAt: '2020-10-25T22:59:00.000Z', lateness: 'late' },
    { kata: etcd, points: 0, state: 'open', dueAt: null },
  ];
  expect(rows.toSorted((one, other) => one.name.localeCompare(other.name))).toMatchObject([
    { account: ada.id, studentId: '007', ungraded: null, total: 20, grades },
    { account: null, ungraded: 'left', total: null },
    { account: null, ungraded: 'not joined', total: null },
    { account: shy.id, ungraded: 'not shared', total: null, grades: null },
  ]);
});

it('the API serves every export, and no gradebook of an archived cohort', async () => {
  const { cohortId, instructor, member } = await someTerm();
  await pass(await member('Ada'), raft, '2020-10-01');
  const { ask, said } = await clientOf(instructor, 'read');
  for (const file of exportFiles)
    expect((await ask(`/cohorts/${cohortId}/export/${file}`)).headers.get('content-disposition')).toContain(file);
  expect((await ask(`/cohorts/${cohortId}/export/all.zip`)).body.error.message).toContain('matrix.csv');
  await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: new Date() } });
  for (const path of ['gradebook', 'export/gradebook.csv'])
    expect(await said(`/cohorts/${cohortId}/${path}`)).toBe('409 archived');
});

it('the API shows a learner’s work only to their instructor’s read token, and only while it is shared', async () => {
  const { cohortId, instructor, member } = await someTerm();
  const ada = await member('Ada');
  const { id } = await submitted(ada, startedAt);
  const reading = await clientOf(instructor, 'read');
  const practising = await clientOf(instructor, 'practise');
  const one = `/submissions/${id}`;
  const list = `/submissions?account=${ada.id}`;
  expect((await reading.ask(list)).body.items).toMatchObject([{ id, account: ada.id }]);
  expect((await reading.ask(one)).body).toMatchObject({
    account: ada.id,
    state: 'queued',
    ahead: expect.any(Number),
    verdict: null,
  });
  expect((await reading.submit()).said).toBe('403 wrong-scope');
  expect(await practising.said(one)).toBe('404 not-found');
  for (const path of [list, '/cohorts', `/cohorts/${cohortId}/gradebook`, `/cohorts/${cohortId}/export/matrix.csv`])
    expect(await practising.said(path), path).toBe('403 wrong-scope');
  expect(await (await clientOf(await member('Classmate'), 'read')).said(list)).toBe('404 not-found');
  await database().membership.updateMany({ where: { accountId: ada.id }, data: { sharesSince: null } });
  for (const path of [one, list]) expect(await reading.said(path)).toBe('404 not-found');
});

it('the API hides old work and unbroken rules during a from-memory attempt', async () => {
  const actor = await someActor();
  const old = await submitted(actor, startedAt);
  await started(actor, 'from-memory', new Date());
  const { id } = await submitted(actor, new Date());
  const verdict = failedWith([ruleThat('broken', 'shown'), ruleThat('held', 'secret')], ['shown']);
  await database().submission.update({ where: { id }, data: { state: 'done', verdict } });
  const { all, ask, said } = await clientOf(actor, 'read');
  expect(await said(`/submissions/${old.id}`)).toBe('404 not-found');
  expect(await all('/submissions')).toMatchObject([{ id, outcome: 'failed' }]);
  const { body } = await ask(`/submissions/${id}`);
  expect(body.verdict.rules).toMatchObject([{ id: 'shown' }]);
  expect(JSON.stringify(body)).not.toMatch(/secret|pasted/);
});

it('the API gives a verdict with its stages, lead, headline, cause and node at fault', async () => {
  const actor = await someActor();
  const { id } = await submitted(actor, startedAt);
  const verdict = failedAt(1, ['harm']);
  const lead = verdict.violations[0]!;
  lead.cause = { invariant: 'slip', headline: 'A slip', message: 'It slipped.', causes: [0], cited: [10], line: 3 };
  lead.counterexample.atFault = 0;
  await database().submission.update({ where: { id }, data: { state: 'done', verdict } });
  const { body } = await (await clientOf(actor, 'read')).ask(`/submissions/${id}`);
  expect(body.verdict).toEqual(verdict);
});

it('the API says that a due exam closes its kata’s earlier work and practice', async () => {
  const { admit, cohort } = await someClass();
  const learner = await admit();
  const { id } = await submitted(learner, startedAt);
  await storeExam(cohort, { kata: 'logical-clocks', due: '2099-01-01T10:00' });
  const { all, ask, submit } = await clientOf(learner, 'practise');
  for (const path of [`/submissions/${id}`, '/submissions?kata=logical-clocks'])
    expect((await ask(path)).body.error.message).toContain('hidden until you have sat your exam');
  expect(await all('/submissions')).toEqual([]);
  expect((await submit()).said).toBe('409 locked');
});
