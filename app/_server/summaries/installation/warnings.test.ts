import { expect, test } from 'vitest';
import type { KataWork } from '#domain/work/queue/figures.ts';
import { hoursAgo, waitingFor, well } from '#server/testing/figures.ts';
import type { Figures } from './figures.ts';
import { readinessOf } from './readiness.ts';
import { installationWarnings, whySlow } from './warnings.ts';

type Spoilt = Partial<Figures>;
const kindsOf = (over: Spoilt): string[] => installationWarnings({ ...well, ...over }).map(({ kind }) => kind);
const backup = (over: Partial<Figures['backup']>): Spoilt => ({ backup: { ...well.backup, ...over } });
const disk = (freeBytes: number): Spoilt => ({ disk: { freeBytes, totalBytes: 250e9, filling: true } });

test('the operator’s warnings come in order of severity', () => {
  expect(kindsOf({})).toEqual([]);
  expect(
    kindsOf({
      ...disk(3e9),
      ...backup({ last: { at: hoursAgo(37), file: '', bytes: 1 } }),
      accounts: { ...well.accounts, lockedOut: 1 },
      queue: waitingFor(20),
      workers: [
        {
          id: 'one',
          warm: true,
          walls: [{ name: 'No network', holds: false, note: '' }],
          languages: [],
          cpuShare: null,
        },
      ],
      database: { ...well.database, writable: false },
    }),
  ).toEqual(['cannot-write', 'backup-old', 'walls-missing', 'queue-slow', 'locked-out', 'disk-filling']);
});

test('a missing backup raises a warning, unless the site is new or daily backups are off', () => {
  const young = { accounts: { lockedOut: 0, firstAtMs: Date.parse(hoursAgo(2)) } };
  expect(kindsOf(backup({ last: null }))).toEqual(['backup-old']);
  expect(kindsOf({ ...backup({ last: null }), ...young })).toEqual([]);
  expect(kindsOf(backup({ last: null, daily: false }))).toEqual([]);
  expect(kindsOf(backup({ failure: { at: hoursAgo(1), message: 'no space' } }))).toEqual(['backup-failed']);
  expect(kindsOf(backup({ last: null, unreadable: true }))).toEqual(['backup-unreadable']);
});

test('a starved worker raises a warning although no job waits, and leaves the site ready', () => {
  const getting = (...all: (number | null)[]) => ({
    ...well,
    workers: all.map((cpuShare) => ({ ...well.workers[0]!, cpuShare })),
  });
  expect(installationWarnings(getting(null, 0.07, 0.2))).toEqual([
    { kind: 'judge-starved', worker: 2, cpuShare: 0.07 },
  ]);
  expect(installationWarnings(getting(null, 0.5))).toEqual([]);
  expect(readinessOf(getting(0.07)).status).toBe('ready');
});

test('a language that was added raises a warning if no worker has it', () => {
  const workers = [{ ...well.workers[0]!, languages: ['go'] }];
  expect(kindsOf({ chosenLanguages: ['go'] })).toEqual(['no-worker-for']);
  expect(kindsOf({ chosenLanguages: ['go'], workers })).toEqual([]);
});

test('jobs that wait for a language raise a warning, but leave the site ready', () => {
  const queue = { ...well.queue, lacking: [{ language: 'go' as const, jobs: 2 }] };
  expect([kindsOf({ queue }), kindsOf({ queue, workers: [] })]).toEqual([['no-worker-for'], ['no-worker']]);
  expect(readinessOf({ ...well, queue }).status).toBe('ready');
});

test.each<[string, Spoilt, string[]]>([
  ['no worker', { workers: [] }, ['worker']],
  [
    'a worker that is still starting',
    { workers: [{ id: 'one', warm: false, walls: [], languages: [], cpuShare: null }] },
    ['worker'],
  ],
  ['a wait of two minutes', { queue: waitingFor(120) }, ['queue']],
  ['a full disk', disk(5e7), ['disk']],
  ['a missing migration', { migrations: { applied: 11, missing: 1, unknown: 0 } }, ['migrations']],
  ['a database that cannot write', { database: { ...well.database, writable: false } }, ['database']],
  ['a slow queue', { queue: waitingFor(119) }, []],
  ['one learner behind their own jobs', { queue: { ...waitingFor(900), oldestTurnSeconds: 1 } }, []],
  ['a newer site beside it', { migrations: { applied: 13, missing: 0, unknown: 1 } }, []],
  ['a disk that it cannot see', { disk: null }, []],
])('the right readiness checks fail with %s', (_, over, failing) => {
  const { status, checks } = readinessOf({ ...well, ...over });
  expect(Object.entries(checks).flatMap(([name, result]) => (result === 'failing' ? name : []))).toEqual(failing);
  expect(status).toBe(failing.length === 0 ? 'ready' : 'not-ready');
});

const judged = (over: Partial<KataWork>): Spoilt => {
  const work = { kata: 'raft-election', jobs: 10, seconds: 20, overLimit: 0, overLimitSeconds: 0, retried: 0 };
  return { recent: { katas: [{ ...work, ...over }], waitSeconds: null, lastDoneSeconds: 1 } };
};
const nothingInHand = { queue: { ...waitingFor(30), inHand: {} } };

test.each<[string, Spoilt]>([
  ['idle', nothingInHand],
  ['retries', judged({ retried: 4 })],
  ['over-limit', judged({ overLimit: 3, overLimitSeconds: 15 })],
  ['worker-lost', { lostWorkers: 1 }],
  ['machine-busy', { site: { ...well.site, load: 7 } }],
  ['too-few-slots', { ...judged({}), ...nothingInHand }],
])('an operator learns that a slow queue has the cause %s', (kind, over) => {
  expect(whySlow({ ...well, queue: waitingFor(30), ...over }).kind).toBe(kind);
});
