import { describe, expect, it } from 'vitest';
import { exportedStuckWords, stuckRules, stuckWords } from './stuck-words.ts';
import { stuckOn, type KataWork, type LearnerWork, type Stuck, type Try } from './stuck.ts';

const now = new Date('2026-03-10T12:00:00Z');
const ago = (minutes: number): Date => new Date(now.getTime() - minutes * 60_000);
const day = 24 * 60;

type At = Try & { at: Date };
const failed = (minutesAgo: number, ...rules: string[]): At => ({ at: ago(minutesAgo), outcome: 'failed', rules });
const ended = (minutesAgo: number, outcome: Try['outcome']): At => ({ at: ago(minutesAgo), outcome, rules: [] });
/** Of four stages, `held` hold. With a rule, the next one breaks it. */
const staged = (held: number, rule?: string, started = rule ? held + 1 : held): At => ({
  ...(rule ? failed(15, rule) : ended(15, 'crashed')),
  progress: { unfinished: !rule, stages: 4, started, held, heldRules: null },
});
const raft = (tries: At[], done = false): KataWork => ({
  kata: 'raft-election',
  done,
  tries,
  triedAt: tries.at(-1)?.at ?? null,
  passedAt: tries.findLast(({ outcome }) => outcome === 'passed')?.at ?? null,
});
const open = (over: object = {}) => ({
  kata: 'raft-election',
  startedAt: ago(50),
  deadlineAt: ago(-10),
  workedAt: ago(1),
  ...over,
});

const nameKata = () => 'Raft leader election';
const wordsOf = (stuck: Stuck) => stuckWords(stuck, nameKata, (_, rule) => `“${rule}”`);
/** The marks' texts. A row shows the first. */
const marksOf = (work: Partial<LearnerWork>): string[] =>
  stuckOn({ left: true, katas: [], open: [], seenAt: ago(1), ...work }, now).map((stuck) => wordsOf(stuck).mark);

describe('stuck learners', () => {
  it('a learner is stuck when the last verdicts all open with one rule, even if they break others too', () => {
    const tries = [failed(40, 'x'), failed(30, 'b', 'a'), failed(20, 'b'), failed(10, 'b', 'c'), failed(5, 'b', 'c')];
    expect(marksOf({ katas: [raft(tries)] })).toEqual(['4 tries, same rule']);
    const [stuck] = stuckOn({ left: true, katas: [raft(tries)], open: [], seenAt: ago(1) }, now);
    expect(wordsOf(stuck!).why).toBe('Raft leader election: each of the last 4 tries broke “b”.');
    expect(marksOf({ katas: [raft(tries.slice(2))] })).toEqual([]);
  });

  it('a learner stays stuck on a rule when an upgrade gives their verdicts stages', () => {
    const older = [50, 40, 30].map((at) => failed(at, 'a'));
    expect(marksOf({ katas: [raft([...older, staged(2, 'a', 4)])] })).toEqual(['4 tries, same rule']);
    expect(marksOf({ katas: [raft([...older, ...older, staged(2, 'b', 4)])] })).toEqual([]);
  });

  it('a learner is stuck when four tries in a row hit a runtime error', () => {
    const tries = [failed(50, 'a'), ...[40, 30, 20, 10].map((at) => ended(at, 'crashed'))];
    expect(marksOf({ katas: [raft(tries)] })).toEqual(['4 tries, an error each time']);
    const [stuck] = stuckOn({ left: true, katas: [raft(tries)], open: [], seenAt: ago(1) }, now);
    expect(wordsOf(stuck!).why).toBe('Raft leader election: each of the last 4 tries hit a runtime error.');
    expect(exportedStuckWords(stuck!, nameKata).why).toBe(
      'Raft leader election: each of the last 4 tries threw an error.',
    );
  });

  it('a learner is stuck when many tries fail, each for another reason', () => {
    const tries = [...'abcdef'].map((rule, index) => failed(80 - index, rule));
    expect(marksOf({ katas: [raft(tries)] })).toEqual(['6 tries, 6 rules']);
    expect(marksOf({ katas: [raft([ended(90, 'passed'), ...tries.slice(1)])] })).toEqual([]);
  });

  it('a learner is stuck when many tries stay at one stage, whether or not some of them fail', () => {
    const tries = [staged(1), staged(2), staged(2, 'a'), staged(2, 'b'), staged(2, 'a'), staged(2, 'c')];
    expect(marksOf({ katas: [raft(tries)] })).toEqual([]);
    const [stuck] = stuckOn({ left: true, katas: [raft([...tries, staged(2, 'a')])], open: [], seenAt: ago(1) }, now);
    expect(wordsOf(stuck!).why).toBe('Raft leader election: still at 2 of 4 stages after 6 tries.');
  });

  it('a learner is stuck when they add a broken stage and take it out again, over and over', () => {
    const tries = [...'abc'].flatMap((rule) => [staged(1), staged(1, rule)]);
    expect(marksOf({ katas: [raft(tries)] })).toEqual(['6 tries, same stage']);
  });

  it('a learner is stuck when each fix breaks another stage', () => {
    const tries = [...'abcdef'].map((rule, index) => staged(3 - (index % 2), rule, 4));
    expect(marksOf({ katas: [raft(tries)] })).toEqual(['6 tries, 6 rules']);
  });

  it('a learner is stuck when time is nearly up and nothing has passed in this attempt', () => {
    const soon = open({ deadlineAt: ago(-3.5) });
    expect(marksOf({ open: [soon], katas: [raft([ended(day, 'passed')])] })).toEqual(['4 min left']);
    expect(marksOf({ open: [soon], katas: [raft([ended(20, 'passed')])] })).toEqual([]);
    expect(marksOf({ open: [open({ deadlineAt: ago(-6) })] })).toEqual([]);
    expect(marksOf({ open: [open({ deadlineAt: ago(1) })] })).toEqual([]);
    expect(marksOf({ open: [{ ...soon, kata: 'outage-postmortem' }] })).toEqual([]);
  });

  it('a learner who stops after a failure is stuck after minutes in an attempt, or days outside one', () => {
    const tries = [failed(15, 'a')];
    expect(marksOf({ katas: [raft(tries)], open: [open({ workedAt: ago(12) })] })).toEqual([
      'inactive 12 min after a failure',
    ]);
    expect(marksOf({ katas: [raft(tries)], open: [open()] })).toEqual([]);
    const left = { katas: [raft([failed(4 * day + 1, 'a')])], seenAt: ago(4 * day) };
    expect(marksOf(left)).toEqual(['inactive 4 days after a failure']);
    expect(marksOf({ ...left, seenAt: ago(3 * day) })).toEqual([]);
  });

  it('a learner is stuck when a week goes by with something left to do', () => {
    const katas = [raft([ended(9 * day, 'passed')])];
    expect(marksOf({ katas, seenAt: ago(9 * day) })).toEqual(['inactive 9 days']);
    expect(marksOf({ katas, seenAt: ago(6 * day) })).toEqual([]);
    const [idle] = stuckOn({ left: true, katas, open: [], seenAt: ago(9 * day) }, now);
    expect(wordsOf(idle!).why).toBe('Raft leader election: no activity for 9 days, with requirements still unmet.');
  });
});

describe('learners who are not stuck', () => {
  it('a learner is not stuck before they have begun', () => {
    expect(marksOf({ katas: [raft([])], seenAt: null })).toEqual([]);
  });

  it('a learner is not stuck while they pass stage after stage, even with failures', () => {
    const unfinished = [0, 0, 1, 1, 2, 2, 3, 3].map((held) => staged(held));
    const failing = [...'abcdefgh'].map((rule, index) => staged(index >> 1, rule));
    for (const tries of [unfinished, failing]) expect(marksOf({ katas: [raft(tries)] })).toEqual([]);
  });

  it('a learner is not stuck when they begin again and climb the same stages', () => {
    const tries = [3, 3, 1, 1, 2, 2, 3].map((held) => staged(held));
    expect(marksOf({ katas: [raft(tries)] })).toEqual([]);
  });

  it('a learner is not stuck while their stages rise, even on one rule or for the second time', () => {
    const tries = [0, 0, 1, 1, 2, 2, 3, 0, 1, 1, 2, 2, 3].map((held) => staged(held, 'a', 4));
    for (const count of tries.keys()) expect(marksOf({ katas: [raft(tries.slice(0, count + 1))] })).toEqual([]);
  });

  it('a learner is not stuck on a rule that their verdicts have only listed so far', () => {
    const tries = [failed(40, 'a', 'z'), failed(30, 'b', 'z'), failed(20, 'c', 'z'), failed(10, 'z')];
    expect(marksOf({ katas: [raft(tries)] })).toEqual([]);
  });

  it('a learner is not stuck when they pause after an unfinished try, which is no failure', () => {
    const katas = [raft([staged(0, 'a'), staged(1)])];
    expect(marksOf({ katas, open: [open({ workedAt: ago(12) })] })).toEqual([]);
  });

  it('a learner is not stuck on a finished kata, or with nothing left to do', () => {
    const tries = [10, 9, 8, 7].map((days) => failed(days * day, 'a'));
    expect(marksOf({ katas: [raft(tries, true)] })).toEqual([]);
    expect(marksOf({ left: false, seenAt: ago(9 * day) })).toEqual([]);
  });
});

it('the explanation of “stuck” states every threshold', () => {
  expect(stuckRules).toEqual([
    '4 tries in a row break the same rule or end the same way',
    '6 tries in a row fail',
    '6 tries in a row gain no stage or step',
    'no activity for 10 min after a failure, in an open attempt',
    'no activity for 2 days after a failure',
    'no activity for 7 days, with requirements still unmet',
    '5 min or less left, and nothing has passed',
    'under half of the points due so far, and well below the class’s median',
  ]);
});
