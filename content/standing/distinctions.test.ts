import { describe, expect, it } from 'vitest';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { staleClaimRecovered } from '../families/payments/suite/rules/takeovers.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { partitionMajorityElects } from '../katas/raft-election/suite/rules/live.ts';
import { accepted, allOpen, analysis, attempt, into, submission } from '../testing/work-items.ts';
import { distinctionsOf } from './distinctions.ts';
import { missingForFluent } from './fluent.ts';
import type { AttemptItem, WorkItem } from './work.ts';

const distinction = (id: string, ...work: WorkItem[]) => distinctionsOf(work, allOpen).find((one) => one.id === id)!;
const pass = (kata: string, more: Parameters<typeof submission>[1] = {}) => submission(attempt(kata, 'timed'), more);
const analysed = (incident: string) =>
  analysis(attempt('outage-postmortem', 'timed', { incident }), { review: accepted });

describe('Fluent', () => {
  const everyKataTwice = [
    ...['logical-clocks', 'raft-election', 'idempotent-payments'].flatMap((kata) => [
      pass(kata),
      pass(kata, { language: 'javascript' }),
    ]),
    analysed('gitlab-2017-01-31'),
    analysed('github-2018-10-21'),
  ];
  const inPython = ['logical-clocks', 'raft-election', 'idempotent-payments'].map((kata) =>
    pass(kata, { language: 'python' }),
  );
  it('Fluent is earned once every coding kata is also passed in Python', () => {
    expect(distinction('fluent', ...everyKataTwice, ...inPython.slice(1))).toMatchObject({
      text: expect.stringContaining('Still to do: Lamport and vector clocks.'),
      state: { kind: 'open' },
    });
    expect(distinction('fluent', ...everyKataTwice, ...inPython).state.kind).toBe('earned');
  });
  it('Fluent counts Go as a language of its own, beside TypeScript or Python', () => {
    const inGo = inPython.map(({ kata }) => pass(kata, { language: 'go' }));
    const analyses = everyKataTwice.filter(({ kind }) => kind !== 'submission');
    const inGoAgain = inPython.map(({ kata }) => pass(kata, { language: 'go' }));
    expect(distinction('fluent', ...everyKataTwice, ...inGo).state.kind).toBe('earned');
    expect(distinction('fluent', ...analyses, ...inPython, ...inGo).state.kind).toBe('earned');
    expect(distinction('fluent', ...analyses, ...inGo, ...inGoAgain).state.kind).toBe('open');
  });
  it('Fluent is not offered if a kata has one language only', () => {
    const katas = allOpen.map((kata) => ({
      ...kata,
      languages: kata.languages.filter((one) => one !== 'python' && one !== 'go'),
    }));
    expect(distinctionsOf(everyKataTwice, katas).map(({ id }) => id)).not.toContain('fluent');
  });
  it('Fluent names each pass that would complete a family', () => {
    const ways = (work: WorkItem[], katas: Kata[] = allOpen) =>
      missingForFluent(work, katas)
        .find(({ kata }) => kata.slug === 'raft-election')
        ?.ways.map(({ title }) => title.split(' ').at(-1));
    const noServices = allOpen.map((kata): Kata => (kata.required ? kata : { ...kata, status: 'coming' }));
    expect(ways([pass('election-on-etcd')])).toEqual(['election']);
    expect(ways(everyKataTwice)).toEqual(['Python', 'Go', 'etcd', 'ZooKeeper']);
    expect(ways(inPython, noServices)).toEqual(['TypeScript', 'Go']);
    expect(ways([...everyKataTwice, pass('election-on-etcd')])).toBeUndefined();
  });
  const etcd = (...how: [Mode, Partial<AttemptItem>?]) => submission(attempt('election-on-etcd', ...how));
  const etcdIn = (language: Language) => pass('election-on-etcd', { language });
  it.each([
    ['Raft and etcd in one language', 'earned', [pass('raft-election'), etcd('timed')]],
    ['Raft and etcd from memory', 'earned', [pass('raft-election'), etcd('from-memory')]],
    ['Raft and ZooKeeper', 'earned', [pass('raft-election', { language: 'python' }), pass('election-on-zookeeper')]],
    ['Raft and etcd, both in Go', 'earned', [pass('raft-election', { language: 'go' }), etcdIn('go')]],
    ['Raft, and etcd in Python', 'earned', [pass('raft-election'), etcdIn('python')]],
    ['etcd in two languages without Raft', 'open', [etcdIn('go'), etcdIn('python')]],
    ['both variants without Raft', 'open', [etcd('timed'), pass('election-on-zookeeper')]],
    ['Raft, and etcd in practice', 'open', [pass('raft-election'), etcd('practice')]],
    ['Raft, and etcd given up', 'open', [pass('raft-election'), etcd('timed', { end: 'abandoned' })]],
    ['Raft in practice, and etcd', 'open', [submission(attempt('raft-election', 'practice')), etcd('timed')]],
  ])('Fluent with %s is %s', (_what, state, family) => {
    const rest = [...everyKataTwice, ...inPython].filter(({ kata }) => kata !== 'raft-election');
    expect(distinction('fluent', ...rest, ...family).state.kind).toBe(state);
  });
  it.each([
    ['earned', ['idempotent-payments', 'payments-on-redis']],
    ['earned', ['idempotent-payments', 'payments-on-dynamodb']],
    ['open', ['payments-on-redis', 'payments-on-dynamodb']],
    ['open', ['idempotent-payments', 'election-on-etcd']],
  ])('Fluent is %s with %j for payments', (state, katas) => {
    const rest = [...everyKataTwice, ...inPython].filter(({ kata }) => kata !== 'idempotent-payments');
    expect(distinction('fluent', ...rest, ...katas.map((kata) => pass(kata))).state.kind).toBe(state);
  });
  it('Fluent needs only two accepted analyses if the catalogue has no coding kata', () => {
    const prose = allOpen.filter(({ languages }) => languages.length === 0);
    expect(distinctionsOf([analysed('gitlab-2017-01-31')], prose)[0]).toMatchObject({
      id: 'fluent',
      state: { kind: 'open' },
    });
    expect(distinctionsOf(everyKataTwice, prose)[0]).toMatchObject({ id: 'fluent', state: { kind: 'earned' } });
  });
});

describe('a bonus', () => {
  const bonus = ['partition-majority-elects'];
  it('passing only a part of a kata earns no bonus', () => {
    expect(distinction('raft-partition', pass('raft-election', { bonus, part: 'votes' })).state.kind).toBe('open');
  });
  it('a learner earns a bonus with the first pass in time that keeps its rule', () => {
    const started = attempt('raft-election', 'timed');
    const withBonus = submission(started, { at: into(started, 30), bonus });
    expect(distinction('raft-partition', submission(started), withBonus).state).toEqual({
      kind: 'earned',
      submission: withBonus,
    });
  });
  it('neither practice nor another kata earns a bonus', () => {
    const practised = submission(attempt('raft-election', 'practice'), { bonus });
    expect(distinction('raft-partition', practised, pass('logical-clocks', { bonus })).state).toEqual({ kind: 'open' });
    expect(distinction('claim-recovery', pass('raft-election', { bonus })).state).toEqual({ kind: 'open' });
  });
  it('a bonus is not earned by a variant that shares its rule', () => {
    const onRedis = pass('payments-on-redis', { bonus: [staleClaimRecovered.id] });
    expect(distinction('claim-recovery', onRedis).state).toEqual({ kind: 'open' });
  });
  it('a bonus is offered by any open kata that declares it, even an optional one', () => {
    const distinctions = [{ id: 'tidy', rule: 'no-waste', title: 'Tidy', text: 'Nothing is wasted.' }];
    const kata = { ...allOpen[0]!, required: false, distinctions };
    const work = [pass(kata.slug, { bonus: ['no-waste'] })];
    const tidy = (katas: Kata[]) => distinctionsOf(work, katas).find(({ id }) => id === 'tidy');
    expect(tidy([kata])).toMatchObject({ title: 'Tidy', state: { kind: 'earned' } });
    expect(tidy([{ ...kata, status: 'coming' }])).toBeUndefined();
  });
  it('a bonus has a unique id', () => {
    const ids = distinctionsOf([], allOpen).map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });
  it('the suites’ bonus rules earn the Raft and payments distinctions', () => {
    const held = [
      pass('raft-election', { bonus: [partitionMajorityElects.id] }),
      pass('idempotent-payments', { bonus: [staleClaimRecovered.id] }),
    ];
    for (const id of ['raft-partition', 'claim-recovery']) expect(distinction(id, ...held).state.kind).toBe('earned');
  });
});
