/** Checks every dashboard figure against an independent count, from the learner's own work or the raw rows. */
import { beforeAll, describe, expect, it } from 'vitest';
import { forCohort } from '#content/standing/cohort-count.ts';
import { standingOf } from '#content/standing/standard.ts';
import { minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { Submission } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectLearnerWork } from '#server/work/standing/testing/own-work.ts';
import {
  now,
  rules,
  someAttempt,
  someWriting,
  bytes,
  violation,
} from '#server/work/standing/testing/random-history.ts';
import { matrixTable } from '../export/matrix.ts';
import { selectOptionalResults, type Results } from '../results/select-results.ts';
import type { Board } from './board.ts';
import { selectOptionalBoard } from './select-board.ts';

withServerDatabase();

let instructor: Actor;
let cohortId: string;
let board: Board;
/** One for each column, and below it each learner's line of the matrix. */
let results: Results[];
let exported: Awaited<ReturnType<ReturnType<typeof matrixTable>['read']>>;
const learners: Actor[] = [];
/** One has left the cohort and the other has not agreed to share. No figure may include their work. */
let former: Actor, reserved: Actor;

const joined = (of: Actor, more: object = {}) => ({
  accountId: of.id,
  role: 'learner' as const,
  sharesSince: now,
  ...more,
});

beforeAll(async () => {
  instructor = await someActor();
  for (let each = 0; each < 10; each++) learners.push(await someActor());
  former = await someActor();
  reserved = await someActor();
  for (const { id } of [...learners, former, reserved, instructor]) {
    for (const kata of ['logical-clocks', 'raft-election', 'idempotent-payments', 'outage-postmortem'])
      for (let number = 1; number <= 4; number++) await someAttempt(id, kata, number, instructor.id);
    for (const kata of ['logical-clocks', 'raft-election'])
      await someWriting({ accountId: id, kind: 'explanation', kata, words: 6, createdAt: now }, instructor.id);
  }
  const memberships = [
    { accountId: instructor.id, role: 'instructor' as const },
    ...learners.map((learner) => joined(learner)),
    joined(former, { leftAt: now }),
    joined(reserved, { sharesSince: null }),
  ];
  const data = { name: 'A cohort', joinCode: 'BOARD000', memberships: { create: memberships } };
  ({ id: cohortId } = await database().cohort.create({ data }));
  board = (await withClock(now, () => selectOptionalBoard(instructor, cohortId)))!;
  const resultsOf = async (kata: string) => (await selectOptionalResults(instructor, cohortId, kata))!;
  results = await withClock(now, () =>
    Promise.all(board.columns.map((one) => resultsOf(one.results.split('/').at(-1)!))),
  );
  const matrix = matrixTable(await readCourse(database(), cohortId));
  const ids = learners.map(({ id }) => id);
  exported = await matrix.read(asCohort(cohortId), ids);
});

const workOf = ({ id }: Actor) => board.rows.find((row) => row.id === id)!.work!;
const matrixRow = ({ id }: Actor) => exported.find(({ accountId }) => accountId === id)!;
const effortsOf = (learner: Actor) => matrixRow(learner).cells;
const judgedBy = ({ id: accountId }: Actor, kata: string): Promise<Submission[]> =>
  database().submission.findMany({
    where: { accountId, kata, state: 'done', NOT: { verdict: { path: ['kind'], equals: 'internal-error' } } },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
  });

describe('a cohort’s dashboard', () => {
  it('the board has a row per learner, with only the name of one who shares nothing', () => {
    expect(board.rows.map(({ id }) => id).toSorted()).toEqual([...learners, reserved].map(({ id }) => id).toSorted());
    expect(board.rows.filter(({ work }) => work === null).map(({ id }) => id)).toEqual([reserved.id]);
  });

  it('the matrix matches the cohort’s count of the standard, with the fastest time that counts', async () => {
    let met = 0;
    for (const learner of learners) {
      const { requirements } = standingOf(
        forCohort((await selectLearnerWork(learner)).work, { cohortId, joinedMs: 0, leftMs: null }),
      );
      const own = requirements.map(({ state, have, evidence }) => {
        const times = evidence.flatMap((one) =>
          one.counting.kind !== 'counts' || one.kind === 'explanation'
            ? []
            : [one.kind === 'attempt' ? one.submission.usedMs : one.usedMs],
        );
        return { state, have, bestMs: times.length > 0 ? Math.min(...times) : null };
      });
      const line = matrixRow(learner);
      expect(line.cells.slice(0, 5)).toMatchObject(own);
      expect(line.cells[4]!.tries).toBe(2);
      expect(line.met).toBe(own.filter(({ state }) => state === 'met').length);
      met += line.met;
    }
    expect(met).toBeGreaterThan(3);
  });

  it('the matrix counts judged submissions and submitted texts as tries', async () => {
    for (const learner of learners) {
      const { id: accountId } = learner;
      const [clocks, raft, payments, analyses] = effortsOf(learner).map(({ tries }) => tries);
      expect(clocks).toBe((await judgedBy(learner, 'logical-clocks')).length);
      expect(raft).toBe((await judgedBy(learner, 'raft-election')).length);
      expect(payments).toBe((await judgedBy(learner, 'idempotent-payments')).length);
      expect(analyses).toBe(await database().writing.count({ where: { accountId, kind: 'analysis' } }));
    }
  });

  /** For code, the fastest pass in time, with or without an argument. For an analysis, the matrix's value. */
  async function fastestMs(learner: Actor, kata: string): Promise<number[]> {
    if (kata === 'outage-postmortem') return [effortsOf(learner)[3]!.bestMs].filter((ms) => ms !== null);
    const { work } = await selectLearnerWork(learner);
    const passes = work.flatMap((item) => {
      if (item.kind !== 'submission' || item.kata !== kata || item.outcome !== 'passed') return [];
      const { mode, end, deadlineAt } = item.attempt;
      return mode === 'practice' || end === 'abandoned' || item.at > deadlineAt! ? [] : item.usedMs;
    });
    return passes.length > 0 ? [Math.min(...passes)] : [];
  }

  it('the results show each learner’s best time, and their median', async () => {
    const times = results.map((one) => ({ kata: one.assignment.kata, ...one.times! }));
    expect(times.map(({ kata, limitMs }) => `${kata} ${limitMs / minuteMs}`)).toEqual([
      'logical-clocks 20',
      'raft-election 60',
      'idempotent-payments 30',
      'outage-postmortem 60',
    ]);
    for (const { kata, timesMs, medianMs } of times) {
      const fastest = await Promise.all(learners.map((learner) => fastestMs(learner, kata)));
      expect(timesMs).toEqual(fastest.flat().toSorted((one, other) => one - other));
      const below = timesMs.filter((ms) => ms < medianMs!).length;
      const above = timesMs.filter((ms) => ms > medianMs!).length;
      expect(Math.max(below, above)).toBeLessThanOrEqual(timesMs.length / 2);
    }
  });

  it('the results count who broke a rule, who still does, and the tries of those who mended it', async () => {
    const all = results.flatMap(({ assignment: { kata }, tries }) =>
      (tries?.rules ?? []).map((one) => ({ kata, ...one })),
    );
    for (const { kata, rule, ...figures } of all) {
      const still: string[] = [];
      const triesOfMended: number[] = [];
      for (const learner of learners) {
        const broke = (await judgedBy(learner, kata)).map(({ verdict }) => {
          const { kind, violations } = verdict as { kind: string; violations?: { invariant: string }[] | null };
          return kind === 'passed' || kind === 'failed'
            ? !!violations?.some(({ invariant }) => invariant === rule)
            : null;
        });
        const times = broke.filter((one) => one === true).length;
        if (times === 0) continue;
        if (broke.findLast((one) => one !== null)) still.push(learner.id);
        else triesOfMended.push(times);
      }
      const ever = still.length + triesOfMended.length;
      expect([kata, rule, figures.learners, figures.still]).toEqual([kata, rule, ever, still.length]);
      triesOfMended.sort((one, other) => one - other);
      const low = triesOfMended[(triesOfMended.length - 1) >> 1];
      const high = triesOfMended[triesOfMended.length >> 1];
      expect(figures.triesUntilMended).toBe(triesOfMended.length === 0 ? null : (low! + high!) / 2);
    }
    const stills = board.lesson!.rules.map(({ still }) => still);
    expect(stills).toEqual(stills.toSorted((one, other) => other - one));
    expect(stills[0]).toBe(Math.max(...all.map(({ still }) => still)));
    expect(all).toHaveLength(9);
    expect(all.map(({ rule }) => rule)).not.toContain('a-bonus');
  });

  it('the board says when a learner’s work last reached the server', async () => {
    for (const learner of learners) expect(workOf(learner).seenMs).toBe(now.getTime());
    const [learner] = learners;
    await database().writing.updateMany({ where: { accountId: learner!.id }, data: { createdAt: new Date(0) } });
    const where = { accountId: learner!.id };
    const submission = await database().submission.findFirst({ where, orderBy: { createdAt: 'desc' } });
    const attempt = await database().attempt.findFirst({ where, orderBy: { startedAt: 'desc' } });
    const again = (await withClock(now, () => selectOptionalBoard(instructor, cohortId)))!;
    const { work } = again.rows.find(({ id }) => id === learner!.id)!;
    expect(work!.seenMs).toBe(Math.max(submission!.createdAt.getTime(), attempt!.startedAt.getTime()));
  });

  it('the board marks learners as late if they owe work for a kata that is overdue in the cohort’s zone', async () => {
    const lateOf = async (due: string) => {
      const where = { cohortId_id: { cohortId, id: 'raft-election' } };
      const create = { cohortId, kata: 'raft-election', due };
      await database().assignment.upsert({ where, create, update: { due } });
      const { columns, rows } = (await withClock(now, () => selectOptionalBoard(instructor, cohortId)))!;
      expect(columns.map((one) => one.due?.wall ?? null)).toEqual([due, null, null, null]);
      const late = rows.filter(({ work }) => work?.cells[0]!.lateness === 'overdue');
      return late.map(({ id }) => id).toSorted();
    };
    await database().cohort.update({ where: { id: cohortId }, data: { timeZone: 'America/New_York' } });
    const owing = learners
      .filter((learner) => ['open', 'no-sentence'].includes(workOf(learner).cells[1]!.state))
      .map(({ id }) => id);
    expect(owing.length).toBeGreaterThan(0);
    // Noon UTC is 08:00 there, and the minute that a date names is still in time.
    expect(await lateOf('2026-03-10T08:00')).toEqual([]);
    expect(await lateOf('2026-03-10T07:59')).toEqual(owing.toSorted());
  });

  it('the board names who is stuck and at work', async () => {
    const learner = await someActor();
    await database().membership.create({ data: { cohortId, ...joined(learner) } });
    const startedAt = new Date(now.getTime() - 30 * minuteMs);
    const deadlineAt = new Date(now.getTime() + 30 * minuteMs);
    const attempt = {
      accountId: learner.id,
      kata: 'raft-election',
      mode: 'timed' as const,
      number: 1,
      contentHash: '',
    };
    const { id: attemptId } = await database().attempt.create({ data: { ...attempt, startedAt, deadlineAt } });
    for (let minute = 1; minute <= 5; minute++)
      await database().submission.create({
        data: {
          accountId: learner.id,
          kata: 'raft-election',
          attemptId,
          language: 'typescript',
          source: bytes({}),
          state: 'done',
          createdAt: new Date(startedAt.getTime() + (minute + 20) * minuteMs),
          verdict: { kind: 'failed', violations: [violation(rules[2]!), violation(rules[minute % 2]!)] },
        },
      });
    const again = (await withClock(now, () => selectOptionalBoard(instructor, cohortId)))!;
    const { atWork, work } = again.rows.find(({ id }) => id === learner.id)!;
    expect(atWork).toBe(true);
    expect(work!.stuck.map(({ why }) => why)).toEqual([
      'Raft leader election: each of the last 5 tries broke “Election timer reset”.',
    ]);
  });

  it('only the cohort’s managers see the board and the results, and nobody while it is archived', async () => {
    expect(await selectOptionalBoard(learners[0]!, cohortId)).toBeNull();
    expect(await selectOptionalResults(learners[0]!, cohortId, 'raft-election')).toBeNull();
    expect(await selectOptionalResults(instructor, cohortId, 'raft-election--2')).toBeNull();
    expect(await selectOptionalBoard(await someActor(), cohortId)).toBeNull();
    expect(await selectOptionalBoard(await someActor(true), cohortId)).not.toBeNull();
    await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: now } });
    expect(await selectOptionalBoard(instructor, cohortId)).toBeNull();
    expect(await selectOptionalResults(instructor, cohortId, 'raft-election')).toBeNull();
  });
});
