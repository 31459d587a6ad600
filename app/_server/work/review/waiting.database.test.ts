import { expect, it } from 'vitest';
import { ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Seen } from '#domain/work/access/reader.ts';
import type { WritingHead } from '#domain/work/access/visibility.ts';
import { selectArgumentCode } from '#domain/work/writing/argument-code.ts';
import {
  countWaiting,
  listWaiting,
  listWaitingIds,
  selectQueueAround,
  tallyWaiting,
  type QueueFilter,
} from '#domain/work/writing/queue.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { cohortOf, learnerIn, writtenBy } from './testing/classroom.ts';

withServerDatabase();

const analysisOf = (incident: string) => ({ kind: 'analysis', kata: 'outage-postmortem', incident }) as const;

it('a filter narrows the list and the count alike, and a learner in two cohorts waits once', async () => {
  const instructor = await someActor();
  const autumn = await cohortOf(instructor);
  const spring = await cohortOf(instructor);
  const foreign = await cohortOf(await someActor());
  const ada = await learnerIn(autumn);
  const both = await learnerIn(autumn, spring, foreign);
  const github = await writtenBy(ada, analysisOf('github-2018-10-21'));
  const roblox = await writtenBy(both, analysisOf('roblox-2021-10-28'));
  const raft = await writtenBy(both);
  const clocks = await writtenBy(ada, { kata: 'logical-clocks' });
  await writtenBy(await learnerIn(foreign));
  const cases: [QueueFilter, string[]][] = [
    [{}, [github, roblox, raft, clocks]],
    [{ cohort: spring }, [roblox, raft]],
    [{ cohort: foreign }, []],
    [{ kind: 'analysis' }, [github, roblox]],
    [{ cohort: autumn, incident: 'github-2018-10-21' }, [github]],
    [{ kind: 'explanation', kata: 'logical-clocks' }, [clocks]],
    [{ kind: 'argument' }, []],
  ];
  for (const [filter, ids] of cases) {
    expect((await listWaiting(asViewer(instructor), filter)).map(({ id }) => id)).toEqual(ids);
    expect(await listWaitingIds(asViewer(instructor), filter)).toEqual(ids);
    expect(await countWaiting(asViewer(instructor), filter)).toBe(ids.length);
  }
  const tallies = await tallyWaiting(asViewer(instructor));
  expect(tallies.map(({ count }) => count)).toEqual([1, 1, 1, 1]);
  expect(tallies.find(({ kata }) => kata === 'raft-election')?.cohorts.toSorted()).toEqual([autumn, spring].toSorted());
});

it('an analysis of a cohort’s own incident waits in that cohort alone', async () => {
  const instructor = await someActor();
  const other = await someActor();
  const own = await cohortOf(instructor);
  const second = await cohortOf(other);
  const incident = { cohortId: own, title: 'Our outage', text: 'It fell.', key: 'Why.', createdAt: new Date() };
  const { id } = await database().ownIncident.create({ data: incident });
  await writtenBy(await learnerIn(own, second), analysisOf(ownSlug(id)));
  expect(await countWaiting(asViewer(instructor), { incident: ownSlug(id) })).toBe(1);
  expect(await tallyWaiting(asViewer(other))).toEqual([]);
});

it('a long review queue is paged, and “next” crosses the pages', async () => {
  const instructor = await someActor();
  const learner = await learnerIn(await cohortOf(instructor));
  // Texts of the same millisecond must not slip between two stretches.
  const createdAt = new Date(1000);
  const ids: string[] = [];
  for (let count = 0; count < 103; count += 1) ids.push(await writtenBy(learner, { createdAt }));
  ids.sort();
  const middle = await selectQueueAround(asViewer(instructor), {}, ids[99]!);
  expect(middle).toMatchObject({ total: 103, start: 50, older: ids[0], newer: ids[100] });
  expect(middle.rows.map(({ id }) => id)).toEqual(ids.slice(50, 100));
  expect(await selectQueueAround(asViewer(instructor), {}, ids[102]!)).toMatchObject({ start: 100, newer: null });
  expect(await selectQueueAround(asViewer(instructor), { kind: 'analysis' }, ids[0]!)).toMatchObject({ rows: [] });
});

it('an argument leads to its attempt’s pass, or else to its last code, if the learner shares it', async () => {
  const instructor = await someActor();
  const { id: accountId } = await learnerIn(await cohortOf(instructor));
  const { id: attemptId, kata } = await someAttempt(database(), accountId);
  const code = (kind = 'argument') =>
    selectArgumentCode(asViewer(instructor), { accountId, kind, attemptId } as Seen<WritingHead>);
  const submit = async (kind: string, second: number) => {
    const verdict = { ...internalErrorVerdict({ id: '', kata }), kind };
    const work = { accountId, attemptId, kata, language: 'typescript', source: new Uint8Array(), verdict };
    return (await database().submission.create({ data: { ...work, createdAt: new Date(second * 1000) } })).id;
  };
  expect(await code()).toEqual({ kind: 'none' });
  await submit('internal-error', 1);
  const last = await submit('internal-error', 3);
  expect(await code()).toEqual({ kind: 'latest', submission: last });
  const pass = await submit('passed', 2);
  expect(await code()).toEqual({ kind: 'passed', submission: pass });
  expect(await code('analysis')).toBeNull();
  for (const data of [{ sharesSince: null }, { sharesSince: new Date(), leftAt: new Date() }]) {
    await database().membership.updateMany({ where: { accountId }, data });
    expect(await code()).toEqual({ kind: 'not-shared' });
  }
});
