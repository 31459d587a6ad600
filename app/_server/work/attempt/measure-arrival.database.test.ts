import { readFile } from 'node:fs/promises';
import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { submitRest } from '#domain/work/attempt/end.ts';
import { database } from '#server/database.ts';
import { after, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { estimatePasting } from '#worker/jobs/judge-job.ts';

withServerDatabase();

const solution = await readFile('content/katas/logical-clocks/solutions/class-and-loops.ts', 'utf8');
const starter = await readFile('content/katas/logical-clocks/starter.ts', 'utf8');
const at = (seconds: number): Date => after(startedAt, seconds * 1000);

const storedPercentOf = async ({ id }: { id: string }): Promise<number | null> =>
  (await database().submission.findUniqueOrThrow({ where: { id } })).pastedPercent;

async function percentOf({ id }: { id: string }): Promise<number | null> {
  await estimatePasting(database(), { kind: 'submission', id }, expect.unreachable);
  return storedPercentOf({ id });
}

it('the site leaves the estimate to the worker, which ignores the work that arrived meanwhile', async () => {
  const actor = await someActor();
  const { id } = await started(actor, 'timed');
  const first = await submitted(actor, at(60), { source: solution, unsavedMs: 300 });
  const second = await submitted(actor, at(65), { source: solution, unsavedMs: 600_000 });
  await saved(actor, id, at(70), { source: solution, unsavedMs: 600_000 });
  expect(await storedPercentOf(first)).toBeNull();
  expect(await percentOf(second)).toBeGreaterThan(90);
  expect(await percentOf(first)).toBeGreaterThan(90);
});

it.each([null, 7])('judging an older submission again leaves its estimate at %s', async (pastedPercent) => {
  const { id } = await submitted(await someActor(), at(0), { source: solution });
  await database().submission.update({ where: { id }, data: { pastedPercent, unsavedMs: null } });
  expect(await percentOf({ id })).toBe(pastedPercent);
});

it('a pasted solution counts as pasted, even after a little typing', async () => {
  const actor = await someActor();
  await started(actor, 'timed');
  expect(await percentOf(await submitted(actor, at(600), { source: solution, unsavedMs: 300 }))).toBeGreaterThan(90);
  expect(await percentOf(await submitted(actor, at(660), { source: `${solution}\n// done` }))).toBeGreaterThan(90);
});

it('a paste is not lost among the drafts that its editor saves shortly before and after it', async () => {
  const actor = await someActor();
  const { id } = await started(actor, 'timed');
  const editor = { tab: randomUUID(), unsavedMs: 1000 };
  const texts = [
    starter,
    `${starter}// a`,
    `${solution}`,
    `${solution}// b`,
    `${solution}// b, c`,
    `${solution}// b, c, d`,
  ];
  for (const [index, source] of texts.entries()) await saved(actor, id, at(4 * index + 4), { ...editor, source });
  const drafts = await database().draft.findMany({ where: { attemptId: id }, orderBy: { revision: 'asc' } });
  expect(drafts.map(({ source }) => Buffer.from(source).toString())).toContain(solution);
  expect(await percentOf(await submitted(actor, at(30), { source: texts.at(-1), unsavedMs: 0 }))).toBeGreaterThan(90);
});

it('typed code counts as typed across merged saves, and after ten minutes offline', async () => {
  const steady = await someActor();
  const offline = await someActor();
  const { id } = await started(steady, 'timed');
  const editor = { tab: randomUUID(), unsavedMs: 9000 };
  const steps = Math.ceil(solution.length / 90);
  for (let step = 1; step <= steps; step += 1)
    await saved(steady, id, at(10 * step), { ...editor, source: solution.slice(0, 90 * step) });
  expect(await database().draft.count({ where: { attemptId: id } })).toBeLessThan(steps / 2);
  expect(await percentOf(await submitted(steady, at(10 * steps + 1), { source: solution }))).toBe(0);

  const other = await started(offline, 'timed');
  await saved(offline, other.id, at(5), { source: starter, unsavedMs: 1000 });
  expect(await percentOf(await submitted(offline, at(620), { source: solution, unsavedMs: 600_000 }))).toBe(0);
});

it('earlier work counts as pasted in a timed attempt, but not in practice', async () => {
  const actor = await someActor();
  await submitted(actor, at(0), { source: solution, unsavedMs: 600_000 });
  await database().attempt.updateMany({ where: { accountId: actor.id }, data: { endedAt: at(1), end: 'handed_in' } });
  expect(await percentOf(await submitted(actor, at(60), { source: solution }))).toBe(0);
  await started(actor, 'timed', at(120));
  expect(await percentOf(await submitted(actor, at(180), { source: solution }))).toBeGreaterThan(90);
});

it.each([60, 1202])('the deadline submits a draft from second %i with its paste measurement', async (second) => {
  const actor = await someActor();
  const { id } = await started(actor, 'timed');
  await saved(actor, id, at(second), { source: solution, unsavedMs: 1000 });
  const attempt = await database().attempt.findUniqueOrThrow({ where: { id } });
  const ending = { by: 'deadline', at: at(1200), upTo: at(1203), enqueue: () => Promise.resolve() } as const;
  const rest = await database().$transaction((transaction) => submitRest(transaction, attempt, ending));
  expect(await percentOf({ id: rest.kind === 'handed-in' ? rest.submission! : '' })).toBeGreaterThan(90);
});
