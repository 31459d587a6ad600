/** A cohort's page measures what its instructors have set, and agrees with the learner's page. */
import { beforeAll, expect, it } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { bytes, now, violation } from '#server/work/standing/testing/random-history.ts';
import { selectLearnerSheet } from '../learner/sheet.ts';
import { selectOptionalResults } from '../results/select-results.ts';
import { selectOptionalRule } from './broken-rules.ts';
import { selectOptionalBoard } from './select-board.ts';

withServerDatabase();

const clocks = 'logical-clocks';
const raft = 'raft-election';
const etcd = 'election-on-etcd';
const required = [clocks, raft, 'idempotent-payments', 'outage-postmortem'];
const usualCourse = Object.fromEntries(required.map((kata) => [kata, {}]));
const daysAgo = (days: number) => new Date(now.getTime() - days * 24 * 60 * minuteMs);
const wall = (days: number) => daysAgo(days).toISOString().slice(0, 16);
const passed = { kind: 'passed' };
const broke = (rule: string) => ({ kind: 'failed', violations: [violation(rule)] });

let instructor: Actor;
beforeAll(async () => void (instructor = await someActor()));

type Terms = Omit<Prisma.AssignmentCreateWithoutCohortInput, 'kata'>;

/** A cohort that sets only the katas in `set`. */
async function cohortOf(
  learners: Actor[],
  set: Record<string, Terms>,
  limits: { languages?: string[]; datesOnly?: boolean } = {},
) {
  const assignments = [...new Set([...required, ...Object.keys(set)])].map((kata) => ({
    kata,
    isSet: kata in set,
    ...set[kata],
  }));
  const members = learners.map(({ id }) => ({ accountId: id, role: 'learner' as const, sharesSince: now }));
  const { id } = await database().cohort.create({
    data: {
      name: 'A course',
      joinCode: crypto.randomUUID(),
      ...limits,
      assignments: { create: assignments },
      memberships: { create: [{ accountId: instructor.id, role: 'instructor' }, ...members] },
    },
  });
  const board = (await withClock(now, () => selectOptionalBoard(instructor, id)))!;
  return { id, ...board, work: learners.map((learner) => board.rows.find((row) => row.id === learner.id)!.work!) };
}

/** One timed attempt, with a submission each minute. */
async function tried(
  { id: accountId }: Actor,
  kata: string,
  days: number,
  verdicts: object[],
  language = 'typescript',
) {
  const at = (minutes: number) => new Date(daysAgo(days).getTime() + minutes * minuteMs);
  const times = { startedAt: at(0), deadlineAt: at(30), endedAt: at(30), end: 'handed_in' } as const;
  const { id: attemptId } = await database().attempt.create({
    data: { accountId, kata, mode: 'timed', number: 1, contentHash: '', ...times },
  });
  const own = { accountId, kata, attemptId, language, source: bytes({}), state: 'done' } as const;
  await database().submission.createMany({
    data: verdicts.map((verdict, index) => ({ ...own, verdict, createdAt: at(index + 1) })),
  });
}

it('the board has a column per assignment', async () => {
  const learner = await someActor();
  await tried(learner, etcd, 1, [passed]);
  const { columns, work } = await cohortOf([learner], { [raft]: {}, [etcd]: {} });
  expect(columns).toMatchObject([
    { id: 'raft', counts: true },
    { id: etcd, counts: true },
  ]);
  expect(work[0]).toMatchObject({ met: 1, points: 1, cells: [{ points: 0 }, { state: 'met', points: 1 }] });
});

it('a dated variant stays optional only in a cohort that was stored without points', async () => {
  const set = { ...usualCourse, [etcd]: { due: wall(1) } };
  const optional = async (datesOnly: boolean) =>
    (await cohortOf([], set, { datesOnly })).columns.filter(({ counts }) => !counts).map(({ id }) => id);
  expect([await optional(true), await optional(false)]).toEqual([[etcd], []]);
});

it('the default course marks a learner who is stuck on a variant, although it has no column', async () => {
  const learner = await someActor();
  await tried(learner, etcd, 1, Array<object>(4).fill(broke('one-leader')));
  const { columns, work } = await cohortOf([learner], usualCourse);
  expect(columns.map(({ results }) => results.split('/').at(-1))).toEqual(required);
  expect(work[0]!.stuck).toMatchObject([{ mark: '4 tries, same rule' }]);
});

it('the board counts no try, time, rule or trouble outside the course’s katas and languages', async () => {
  const python = await someActor();
  const elsewhere = await someActor();
  const inside = await someActor();
  const failures = Array.from({ length: 5 }, () => broke('single-leader-per-term'));
  await tried(python, raft, 1, [...failures, passed], 'python');
  await tried(elsewhere, clocks, 1, failures);
  await tried(inside, raft, 1, failures);
  const { id, work, lesson } = await cohortOf(
    [python, elsewhere, inside],
    { [raft]: {} },
    { languages: ['typescript'] },
  );
  expect(work.map(({ cells, stuck }) => [cells[0]!.state, stuck.length])).toEqual([
    ['open', 0],
    ['open', 0],
    ['open', 1],
  ]);
  expect((await selectOptionalResults(instructor, id, raft))!.times!.timesMs).toEqual([]);
  expect(lesson).toMatchObject({ kata: raft, rules: [{ learners: 1, still: 1 }] });
  const rule = await selectOptionalRule(instructor, { id, kata: raft, rule: 'single-leader-per-term' });
  expect(rule!.board.breakers.map(({ learner }) => learner.id)).toEqual([inside.id]);
  const place = (await selectOptionalPlace(instructor, id, elsewhere.id))!;
  expect((await withClock(now, () => selectLearnerSheet(instructor, place))).work!.stuck).toEqual([]);
});

it('a learner who has done all set or unlocked work is not shown as inactive', async () => {
  const learner = await someActor();
  await tried(learner, etcd, 9, [passed]);
  const marksWith = async (set: Record<string, Terms>) =>
    (await cohortOf([learner], { [etcd]: {}, ...set })).work[0]!.stuck.map(({ mark }) => mark);
  expect(await marksWith({})).toEqual([]);
  expect(await marksWith({ [raft]: { opens: wall(-3), locked: true } })).toEqual([]);
  expect(await marksWith({ [raft]: { opens: wall(3), locked: true } })).toEqual(['inactive 8 days']);
});

it('a missing sentence is work left, until an instructor gives all the points', async () => {
  const learner = await someActor();
  await tried(learner, raft, 9, [passed]);
  const { id, work } = await cohortOf([learner], { [raft]: {} });
  expect(work[0]).toMatchObject({ met: 0, stuck: [{ mark: 'inactive 8 days' }] });
  await database().adjustment.create({
    data: {
      cohortId: id,
      accountId: learner.id,
      assignment: raft,
      points: 1,
      fraction: 0,
      reason: 'Oral.',
      createdAt: now,
    },
  });
  expect((await withClock(now, () => selectOptionalBoard(instructor, id)))!.rows[0]!.work!.stuck).toEqual([]);
});

it('a due date covers the sentence, except in a cohort that was stored without points', async () => {
  const learners = [await someActor(), await someActor(), await someActor()];
  await tried(learners[0]!, raft, 5, [passed]);
  await tried(learners[1]!, raft, 1, [passed]);
  const cellsWith = async (datesOnly: boolean) =>
    (await cohortOf(learners, { [raft]: { due: wall(3) } }, { datesOnly })).work.map(
      ({ cells: [cell] }) => `${cell!.state} ${cell!.lateness}`,
    );
  expect(await cellsWith(true)).toEqual(['no-sentence not-late', 'no-sentence late', 'open overdue']);
  expect(await cellsWith(false)).toEqual(['no-sentence overdue', 'no-sentence overdue', 'open overdue']);
});

it('the board ranks a rule that one learner still breaks above one that all have fixed', async () => {
  const learners = [await someActor(), await someActor()];
  await tried(learners[0]!, raft, 1, [broke('a-fixed-rule'), passed]);
  await tried(learners[1]!, raft, 1, [broke('a-fixed-rule'), broke('still-broken')]);
  const { lesson } = await cohortOf(learners, { [raft]: {} });
  expect(lesson!.rules.map(({ rule, still, learners: ever }) => [rule, still, ever])).toEqual([
    ['still-broken', 1, 1],
    ['a-fixed-rule', 0, 2],
  ]);
});

it('the lesson concerns the homework that is due next, and only the tries since it opened', async () => {
  const learner = await someActor();
  await tried(learner, clocks, 1, [broke('of-clocks')]);
  await tried(learner, raft, 5, [broke('of-raft')]);
  await tried(learner, etcd, 1, [broke('of-etcd')]);
  const exam = { title: 'Midterm', opens: wall(2), due: wall(-1), examMinutes: 30 };
  const lessonWith = async (ofClocks: Terms, ofRaft: Terms) => {
    const set = { [clocks]: ofClocks, [raft]: { title: 'Votes', due: wall(-2), ...ofRaft }, [etcd]: exam };
    const { lesson } = await cohortOf([learner], set);
    return lesson && [lesson.isNext, ...lesson.rules.map(({ rule }) => rule)];
  };
  expect(await lessonWith({ due: wall(-9) }, {})).toEqual([true, 'of-raft']);
  expect(await lessonWith({ due: wall(-9) }, { opens: wall(3) })).toEqual([false, 'of-clocks']);
  expect(await lessonWith({ due: wall(1) }, { opens: wall(3) })).toEqual([false, 'of-clocks']);
  expect(await lessonWith({ opens: wall(-1) }, { opens: wall(3) })).toBeNull();
});

it('a course has begun once a date has passed, or someone has submitted a kata that is open', async () => {
  const idle = await someActor();
  const early = await someActor();
  await tried(early, raft, 1, [passed]);
  const begun = async (learner: Actor, terms: Terms) => (await cohortOf([learner], { [raft]: terms })).begun;
  expect([
    await begun(idle, {}),
    await begun(idle, { due: wall(-1) }),
    await begun(early, { opens: wall(-1) }),
  ]).toEqual([false, false, false]);
  expect([await begun(early, {}), await begun(idle, { due: wall(1) }), await begun(idle, { opens: wall(1) })]).toEqual([
    true,
    true,
    true,
  ]);
});
