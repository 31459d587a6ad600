/** Follows three learners' work on a variant to the board, the exports and their own dates. */
import Papa from 'papaparse';
import { beforeAll, expect, test } from 'vitest';
import { laterKatas } from '#content/reserved-slugs.ts';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { withClock } from '#domain/clock.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { now, violation } from '#server/work/standing/testing/random-history.ts';
import { selectOptionalExport } from '../export/select-export.ts';
import { selectOptionalResults } from '../results/select-results.ts';
import { selectOptionalBoard } from './select-board.ts';

withServerDatabase();

const kata = 'election-on-etcd';
const startedAt = new Date(now.getTime() - 60 * minuteMs);
const later = (minutes: number) => new Date(startedAt.getTime() + minutes * minuteMs);
const passed = { kind: 'passed', bonus: [], bonusViolations: [], sample: { nodes: 1, events: [] } };
const failed = { kind: 'failed', violations: [violation('one-leader')] };

let instructor: Actor;
let cohort: string;
/** One passes in time, one in overtime, and one never. */
let learners: Actor[];

/** A timed attempt with a submission every six minutes. */
async function attemptBy(verdicts: readonly object[]): Promise<Actor> {
  const actor = await someActor();
  const clock = { startedAt, limitSeconds: 1800, deadlineAt: later(30), endedAt: later(30) };
  const { id } = await someAttempt(database(), actor.id, { kata, mode: 'timed', end: 'expired', ...clock });
  const work = { accountId: actor.id, kata, attemptId: id, language: 'typescript', source: Buffer.from('') };
  for (const [index, result] of verdicts.entries()) {
    const verdict = { ...internalErrorVerdict({ id: '', kata }), ...result };
    await database().submission.create({
      data: { ...work, createdAt: later(6 * (index + 1)), state: 'done', verdict },
    });
  }
  return actor;
}

beforeAll(async () => {
  const five = Array<object>(5).fill(failed);
  instructor = await someActor();
  learners = [await attemptBy([failed, passed, ...five]), await attemptBy([...five, passed]), await attemptBy(five)];
  const create = [
    { accountId: instructor.id, role: 'instructor' as const },
    ...learners.map(({ id }) => ({ accountId: id, role: 'learner' as const, sharesSince: startedAt })),
  ];
  const assignments = { create: { kata, due: '2026-03-09T12:00' } };
  const data = { name: 'A cohort', joinCode: 'VARIANTS', datesOnly: true, memberships: { create }, assignments };
  cohort = (await database().cohort.create({ data })).id;
});

async function boardAt(at: Date) {
  const board = (await withClock(at, () => selectOptionalBoard(instructor, cohort)))!;
  return { ...board, work: learners.map(({ id }) => board.rows.find((row) => row.id === id)!.work!) };
}

test('the board shows who passed a variant in time and who is late, and no requirement moves', async () => {
  const { work, lesson } = await boardAt(now);
  expect(work.map(({ cells: [etcd] }) => [etcd!.state, etcd!.lateness])).toEqual([
    ['met', 'late'],
    ['open', 'overdue'],
    ['open', 'overdue'],
  ]);
  expect(work.flatMap(({ cells }) => cells.slice(1)).filter(({ state }) => state !== 'open')).toEqual([]);
  const { times } = (await selectOptionalResults(instructor, cohort, kata))!;
  expect(times).toMatchObject({ limitMs: 30 * minuteMs, timesMs: [12 * minuteMs] });
  expect(lesson).toMatchObject({ kata, rules: [{ rule: 'one-leader', learners: 3, still: 2 }] });
});

test('failures at a variant mark a learner as stuck until they pass it or leave it for a week', async () => {
  const marksAt = async (at: Date) => (await boardAt(at)).work.map(({ stuck }) => stuck.map(({ mark }) => mark));
  expect(await marksAt(now)).toEqual([[], [], ['5 tries, same rule']]);
  expect((await marksAt(later(8 * 24 * 60)))[2]).toEqual(['inactive 7 days']);
});

test('a learner sees that a variant is late, even after a pass counts', async () => {
  const dates = learners.map(async (learner) => (await selectProgress(learner, now)).course.dates[kata]?.kind);
  expect(await Promise.all(dates)).toEqual(['submitted-late', 'late', 'late']);
});

test('the exports include the optional katas, whose columns come last in the matrix', async () => {
  const read = async (file: string) => {
    const text = await new Response((await selectOptionalExport(instructor, cohort, file))!.body).text();
    return Papa.parse<Record<string, string>>(text, { header: true, skipEmptyLines: true });
  };
  const { data, meta } = await read('matrix.csv');
  const released = [
    'election_on_etcd',
    'election_on_zookeeper',
    'payments_on_redis',
    'payments_on_dynamodb',
    'raft_log',
    'causal_broadcast',
    'quorum_register',
  ];
  expect(meta.fields!.slice(29)).toEqual([
    'requirement_5_pasted',
    'last_seen_at',
    'stuck',
    ...[...released, ...laterKatas.map(({ slug }) => `dojo__${slug.replaceAll('-', '_')}`)].flatMap((optional) =>
      ['passed', 'best_seconds', 'tries', 'pasted'].map((name) => `${optional}_${name}`),
    ),
  ]);
  expect(data.find((line) => line['account_id'] === learners[0]!.id)).toMatchObject({
    requirements_met: '0',
    election_on_etcd_passed: 'true',
    election_on_etcd_best_seconds: '720',
    election_on_etcd_tries: '7',
    election_on_zookeeper_passed: 'false',
    election_on_zookeeper_best_seconds: '',
  });
  expect((await read('attempts.csv')).data.map((line) => line['kata'])).toEqual(Array(3).fill(kata));
  expect((await read('submissions.csv')).data.map((line) => line['kata'])).toEqual(Array(18).fill(kata));
});
