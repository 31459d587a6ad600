/**
 * Whether a learner who arrived now could work and be judged. The endpoint is public, so it names the checks but gives
 * no figures.
 */
import { readFigures, type Figures } from './figures.ts';
import { installationWarnings, type Warning } from './warnings.ts';

const failsOn = {
  database: 'cannot-write',
  migrations: 'migrations-missing',
  worker: 'no-worker',
  queue: 'queue-stuck',
  disk: 'disk-full',
} as const satisfies Record<string, Warning['kind']>;

type Check = keyof typeof failsOn;

export interface Readiness {
  status: 'ready' | 'not-ready';
  checks: Record<Check, 'ok' | 'failing' | 'unknown'>;
}

/** `figures` is null if the database did not answer. */
export function readinessOf(figures: Figures | null): Readiness {
  const kinds = figures && installationWarnings(figures).map(({ kind }) => kind);
  const resultOf = (check: Check): Readiness['checks'][Check] => {
    if (kinds === null) return check === 'database' ? 'failing' : 'unknown';
    if (kinds.includes(failsOn[check])) return 'failing';
    // We cannot see another server's disk, and the queue's speed means nothing without a worker.
    const isUnknown = check === 'disk' ? figures?.disk === null : check === 'queue' && kinds.includes('no-worker');
    return isUnknown ? 'unknown' : 'ok';
  };
  const results = (Object.keys(failsOn) as Check[]).map((check) => [check, resultOf(check)] as const);
  return {
    status: results.some(([, result]) => result === 'failing') ? 'not-ready' : 'ready',
    checks: Object.fromEntries(results) as Readiness['checks'],
  };
}

const keptMs = 2000;
let kept: { until: number; answer: Promise<Readiness> } | null = null;

/** Concurrent callers share one reading, and its result is cached for two seconds. */
export function selectReadiness(): Promise<Readiness> {
  if (kept !== null && performance.now() < kept.until) return kept.answer;
  const reading = { until: Infinity, answer: readFigures().then(readinessOf) };
  kept = reading;
  return reading.answer.finally(() => (reading.until = performance.now() + keptMs));
}
