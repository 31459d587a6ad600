/** Whether a learner who came now could work and be judged. Anybody may ask, so the answer names the checks and gives no figures. */
import { readFigures, type Figures } from './figures.ts';
import { warningsOf, type Warning } from './warnings.ts';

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

/** `figures` null: the database did not answer. */
export function readinessOf(figures: Figures | null): Readiness {
  const kinds = figures && warningsOf(figures).map(({ kind }) => kind);
  const resultOf = (check: Check): Readiness['checks'][Check] => {
    if (kinds === null) return check === 'database' ? 'failing' : 'unknown';
    if (kinds.includes(failsOn[check])) return 'failing';
    // Nobody sees the disk of another server from here, and without a worker the queue's speed means nothing.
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

/** However many ask, one reading is under way at most, and its result serves for two seconds. */
export function selectReadiness(): Promise<Readiness> {
  if (kept !== null && performance.now() < kept.until) return kept.answer;
  const reading = { until: Infinity, answer: readFigures().then(readinessOf) };
  kept = reading;
  return reading.answer.finally(() => (reading.until = performance.now() + keptMs));
}
