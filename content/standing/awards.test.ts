import { describe, expect, it } from 'vitest';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { catalogue } from '../catalogue.ts';
import { staleClaimRecovered } from '../families/payments/suite/rules/takeovers.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { partitionMajorityElects } from '../katas/raft-election/suite/rules/live.ts';
import { accepted, analysis, attempt, into, submission } from '../testing/work-items.ts';
import { isFluent, missingForFluent } from './fluent.ts';
import { listAwards } from './awards.ts';
import type { AttemptItem, WorkItem } from './work.ts';

const awards = (slug: string, work: WorkItem[], katas: readonly Kata[] = catalogue): string[] =>
  listAwards(
    { work, scores: [], isFluent: isFluent(work, katas) },
    katas.find((kata) => kata.slug === slug)!,
    katas,
  ).map(({ title }) => title);
const fluent = (...work: WorkItem[]) => (awards('logical-clocks', work).includes('Fluent') ? 'earned' : 'open');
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
    expect(fluent(...everyKataTwice, ...inPython.slice(1))).toBe('open');
    expect(fluent(...everyKataTwice, ...inPython)).toBe('earned');
    expect(awards('raft-log', [...everyKataTwice, ...inPython])).toEqual([]);
  });
  it('Fluent counts Go as a language of its own, beside TypeScript or Python', () => {
    const inGo = inPython.map(({ kata }) => pass(kata, { language: 'go' }));
    const analyses = everyKataTwice.filter(({ kind }) => kind !== 'submission');
    const inGoAgain = inPython.map(({ kata }) => pass(kata, { language: 'go' }));
    expect(fluent(...everyKataTwice, ...inGo)).toBe('earned');
    expect(fluent(...analyses, ...inPython, ...inGo)).toBe('earned');
    expect(fluent(...analyses, ...inGo, ...inGoAgain)).toBe('open');
  });
  it('Fluent is not offered if a kata has one language only', () => {
    const katas = catalogue.map((kata) => ({
      ...kata,
      languages: kata.languages.filter((one) => one !== 'python' && one !== 'go'),
    }));
    expect([isFluent(everyKataTwice, katas), missingForFluent(everyKataTwice, katas)]).toEqual([false, []]);
  });
  it('Fluent names each pass that would complete a family', () => {
    const ways = (work: WorkItem[], katas: readonly Kata[] = catalogue) =>
      missingForFluent(work, katas)
        .find(({ kata }) => kata.slug === 'raft-election')
        ?.ways.map(({ title }) => title.split(' ').at(-1));
    const noServices = catalogue.filter(({ required }) => required);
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
    expect(fluent(...rest, ...family)).toBe(state);
  });
  it.each([
    ['earned', ['idempotent-payments', 'payments-on-redis']],
    ['earned', ['idempotent-payments', 'payments-on-dynamodb']],
    ['open', ['payments-on-redis', 'payments-on-dynamodb']],
    ['open', ['idempotent-payments', 'election-on-etcd']],
  ])('Fluent is %s with %j for payments', (state, katas) => {
    const rest = [...everyKataTwice, ...inPython].filter(({ kata }) => kata !== 'idempotent-payments');
    expect(fluent(...rest, ...katas.map((kata) => pass(kata)))).toBe(state);
  });
  it('Fluent needs only two accepted analyses if the catalogue has no coding kata', () => {
    const prose = catalogue.filter(({ languages }) => languages.length === 0);
    expect(isFluent([analysed('gitlab-2017-01-31')], prose)).toBe(false);
    expect(isFluent(everyKataTwice, prose)).toBe(true);
  });
});

describe('a bonus', () => {
  const raft = 'raft-election';
  const bonus = [partitionMajorityElects.id];
  const partition = ['Bonus: Raft’s 2–3 partition'];
  it('any whole pass that keeps its rule earns a bonus, even in practice', () => {
    const started = attempt(raft, 'timed');
    expect(awards(raft, [submission(started)])).toEqual([]);
    expect(awards(raft, [submission(started), submission(started, { at: into(started, 30), bonus })])).toEqual(
      partition,
    );
    expect(awards(raft, [submission(attempt(raft, 'practice'), { bonus })])).toEqual(partition);
  });
  it('a part, a given-up attempt and another kata earn no bonus', () => {
    const givenUp = submission(attempt(raft, 'timed', { end: 'abandoned' }), { bonus });
    expect(awards(raft, [pass(raft, { bonus, part: 'votes' }), givenUp, pass('logical-clocks', { bonus })])).toEqual(
      [],
    );
  });
  it('a variant that shares its rule earns the family’s bonus', () => {
    const onRedis = pass('payments-on-redis', { bonus: [staleClaimRecovered.id] });
    expect(awards('idempotent-payments', [onRedis])).toEqual(['Bonus: Claim recovery after a crash']);
  });
  it('an optional kata can declare a bonus too', () => {
    const distinctions = [{ rule: 'no-waste', title: 'Tidy', text: 'Nothing is wasted.' }];
    const kata = { ...catalogue[0]!, required: false, distinctions };
    expect(awards(kata.slug, [pass(kata.slug, { bonus: ['no-waste'] })], [kata])).toEqual(['Bonus: Tidy']);
  });
});
