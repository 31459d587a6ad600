/** The figures of a healthy installation, for tests to spoil. */
import { hourMs } from '#contract/time-units.ts';
import type { Figures } from '#server/summaries/installation/figures.ts';

const atMs = Date.parse('2026-03-01T10:00:00Z');
/** An ISO timestamp, counted back from `atMs`. */
export const hoursAgo = (hours: number): string => new Date(atMs - hours * hourMs).toISOString();

export const well: Figures = {
  atMs,
  site: { version: '1.0.0', upSeconds: 60, cores: 2, load: 1 },
  database: { version: '18.0', builtIn: true, bytes: 2e7, writable: true },
  migrations: { applied: 12, missing: 0, unknown: 0 },
  workers: [
    { id: 'one', warm: true, walls: [{ name: 'No network', holds: true, note: '' }], languages: [], cpuShare: null },
  ],
  chosenLanguages: [],
  lostWorkers: 0,
  queue: {
    waiting: { submissions: 0, runs: 0 },
    people: 0,
    oldestWaitSeconds: 0,
    oldestTurnSeconds: 0,
    inHand: {},
    lacking: [],
  },
  recent: { katas: [], waitSeconds: null, lastDoneSeconds: null },
  verdicts: {
    byKind: { passed: 3, failed: 4, crashed: 0, exhausted: 0, rejected: 0, 'internal-error': 0 },
    perMinute: Array.from({ length: 60 }, () => 0),
    internalErrors: 0,
  },
  disk: { freeBytes: 70e9, totalBytes: 250e9, filling: false },
  backup: { daily: true, unreadable: false, last: { at: hoursAgo(7), file: 'last', bytes: 5e6 }, failure: null },
  mail: null,
  erasures: { count: 0, days: 0 },
  accounts: { lockedOut: 0, firstAtMs: Date.parse(hoursAgo(500)) },
};

/** Nine people wait, the longest for `seconds`, while the worker judges two jobs. */
export const waitingFor = (seconds: number): Figures['queue'] => ({
  waiting: { submissions: 5, runs: 4 },
  people: 9,
  oldestWaitSeconds: seconds,
  oldestTurnSeconds: seconds,
  inHand: { one: 2 },
  lacking: [],
});
