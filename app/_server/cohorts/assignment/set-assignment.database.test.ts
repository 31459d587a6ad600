import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Terms } from '#content/course/terms.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { editorOf, someEditor } from './testing/editor.ts';

withServerDatabase();

const raft = 'raft-election';
const redis = 'payments-on-redis';
const friday = '2027-02-12T23:59';
const monday = '2027-02-15T23:59';

async function loggedIn(cohortId: string) {
  const where = { cohortId, kind: { not: 'cohort-made' } };
  const changes = await database().change.findMany({ where, orderBy: { id: 'asc' } });
  return changes.map(({ kind, detail }) => [kind, detail]);
}

it('an instructor adds, edits, removes and restores an assignment, and a repeated request does nothing', async () => {
  const { cohort, add, changeFrom, place, entry } = await someEditor();
  const id = `${raft}--2`;
  const twice = async (request: () => Promise<object>) =>
    expect(await Promise.all([request(), request()])).toMatchObject([{ kind: 'done' }, { kind: 'done' }]);
  await twice(() => add(raft, { title: 'Week 2', examHints: true }));
  const { terms: seen } = await entry(id);
  await twice(() => changeFrom(seen, id, { due: friday }));
  for (const isSet of [false, true]) await twice(() => place(id, isSet));
  const about = { kata: raft, title: 'Week 2' };
  expect(await loggedIn(cohort)).toEqual([
    ['assignment-saved', { ...about, isNew: true, terms: [{ term: 'title', from: '', to: 'Week 2' }] }],
    ['assignment-saved', { ...about, isNew: false, terms: [{ term: 'due', from: null, to: friday }] }],
    ['assignment-removed', about],
    ['assignment-restored', about],
  ]);
});

it('two instructors’ changes are merged, unless they contradict each other', async () => {
  const { change, changeFrom, entry } = await someEditor();
  const { terms: seen } = await entry(raft);
  await Promise.all([{ due: friday }, { points: 25 }].map((edits) => changeFrom(seen, raft, edits)));
  expect((await changeFrom(seen, raft, { due: monday })).message).toContain('Someone else just changed “Due”.');
  expect((await changeFrom(seen, raft, { opens: monday })).message).toMatch(/^Someone else.*due after it opens/);
  expect((await entry(raft)).terms).toEqual({ ...seen, due: friday, points: 25 });
  expect((await change(raft, { due: monday })).message).toBe('Saved.');
});

it('titles stay unique, also through a restore, and a course keeps one assignment', async () => {
  const { add, change, place, entry } = await someEditor();
  expect((await add(redis, { title: 'raft LEADER election' })).message).toContain('Another assignment has this title.');
  await place(raft, false);
  expect(await entry(raft)).toMatchObject({ isSet: false, earlier: { locked: false } });
  expect((await change(raft, { points: 2 })).message).toContain('no longer in the course');
  await add(redis, { title: 'raft LEADER election' });
  expect((await place(raft, true)).message).toContain('Rename that one first.');
  for (const id of ['logical-clocks', 'idempotent-payments', 'outage-postmortem']) await place(id, false);
  expect((await place(redis, false)).message).toContain('at least one assignment');
});

it('a new assignment replaces a removed one only if that loses nothing, up to 50 in a course', async () => {
  const { cohort: cohortId, add, place, read } = await someEditor();
  const title = findKata(redis)!.title;
  const titlesOn = async (kata: string) =>
    (await read()).entries.filter((one) => one.kata === kata).map(({ terms }) => terms.title);
  const replace = async (id: string, terms: Partial<Terms>) => {
    await place(id, false);
    await add(redis, terms);
  };
  await add(redis, { title });
  await replace(redis, { title, points: 9 });
  expect(await titlesOn(redis)).toEqual([title]);
  await replace(redis, { title });
  await add(redis, { title: 'Third' });
  await replace(`${redis}--2`, { title });
  await database().otherWindow.create({ data: { cohortId, assignment: `${redis}--4`, section: 'A', due: friday } });
  await replace(`${redis}--4`, { title: 'Fifth' });
  expect(await titlesOn(redis)).toEqual([title, title, 'Third', title, 'Fifth']);
  await place(raft, false);
  await add(raft, { title: 'Today’s' });
  expect(await titlesOn(raft)).toEqual([findKata(raft)!.title, 'Today’s']);

  const blank = { cohortId, kata: raft, title: findKata(raft)!.title, isSet: false };
  await database().assignment.createMany({
    data: Array.from({ length: 40 }, (_, at) => ({ ...blank, number: at + 3 })),
  });
  expect((await add(redis, { title: 'Last' })).message).toContain('at most 50 assignments');
  expect((await add(raft, { title: 'Last' })).kind).toBe('done');
});

it('an edit of earlier homework deletes the windows from its days as an exam, but keeps its extensions', async () => {
  const { cohort: cohortId, change } = await someEditor();
  const of = { cohortId, assignment: raft };
  await database().otherWindow.createMany({
    data: [
      { ...of, section: 'A', opens: friday, closes: monday },
      { ...of, section: 'B', due: monday },
    ],
  });
  await change(raft, { title: 'Week 2' });
  expect(await database().otherWindow.findMany({ where: of })).toMatchObject([{ section: 'B' }]);
});

it('an instructor changes the settings, but not over a colleague’s time zone', async () => {
  const { cohort, settle, read } = await someEditor();
  expect((await settle({ zone: { from: 'UTC', to: 'New York' } })).message).toBe(
    'Saved. All dates keep the same day and time, now in New York.',
  );
  expect((await settle({ zone: { from: 'UTC', to: 'Lisbon' } })).message).toContain('just changed the time zone');
  await settle({ closedUntilPass: false });
  expect((await settle({})).message).toBe('No changes to save.');
  expect(await read()).toMatchObject({ zone: 'America/New_York', closedUntilPass: false });
  expect(await loggedIn(cohort)).toEqual([
    ['zone-set', { from: 'UTC', to: 'America/New_York' }],
    ['solutions-set', { closedUntilPass: false }],
  ]);
});

it('an assistant reads the course, but changes nothing', async () => {
  const { cohort: cohortId } = await someEditor();
  const assistant = await someActor();
  await database().membership.create({
    data: { cohortId, accountId: assistant.id, role: 'instructor', assistant: true },
  });
  const { add, change, place, settle } = editorOf(cohortId, assistant);
  const tries = [add(redis, { title: 'Mine' }), change(raft, { points: 2 }), place(raft, false), settle({})];
  expect((await Promise.all(tries)).map(({ kind }) => kind)).toEqual(Array(4).fill('refused'));
  expect(await loggedIn(cohortId)).toEqual([]);
});

it('an argument’s share from before marks outlasts edits, until partial credit is turned off', async () => {
  const { cohort: cohortId, change, entry } = await someEditor();
  const kata = 'idempotent-payments';
  await database().assignment.create({ data: { cohortId, kata, partial: true, beforeMarks: true } });
  await change(kata, { due: friday });
  expect((await entry(kata)).beforeMarks).toBe(true);
  for (const partial of [false, true]) await change(kata, { partial });
  expect((await entry(kata)).beforeMarks).toBe(false);
});
