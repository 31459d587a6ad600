/** Holds one lesson, and checks the database afterwards. */
import { setTimeout as sleep } from 'node:timers/promises';
import { randomOf } from '#grader/sim/random.ts';
import { type CpuTime, cpuTimeOf } from './cpu-time.ts';
import { gather, signIn, type TouredSite } from './gather.ts';
import { type Kill, killInTurn, killMoments } from './kills.ts';
import { canMeter } from './meter.ts';
import type { Options } from './options.ts';
import { habitsByName } from './people/habits.ts';
import { watchCohort } from './people/instructor.ts';
import { work } from './people/learner.ts';
import { createLedger, type WaitKind, waitKinds } from './people/ledger.ts';
import { type Faults, findFaults, type Spread, spreadOf } from './people/tally.ts';
import { pause } from './people/visit.ts';
import { readStored, recordWrites } from './rows.ts';

export interface LessonFigures {
  waits: Record<WaitKind, Spread | null>;
  acknowledged: { drafts: number; jobs: number };
  /** The pauses that the site asked for after a save, without the saves after which it asked for none. */
  pace: Spread | null;
  /** Within the lesson's `seconds`. Null on systems other than Linux. */
  cpuMs: CpuTime | null;
  receivedBytes: number;
  kills: Kill[];
  /** Jobs that a worker began more than once. */
  begunAgain: number;
  faults: Faults;
  errors: Record<string, number>;
}

/** How long learners wait for their last results once the lesson is over. */
const timeoutSeconds = 300;

export async function holdLesson(
  site: TouredSite,
  options: Options,
  log: (line: string) => void,
): Promise<LessonFigures> {
  const { seconds, seed } = options;
  const [ledger, habits] = [createLedger(), habitsByName[options.habits]];
  const [first, last] = habits.arrival(seconds);
  const { everybody, ...cohort } = await gather(site, options.learners, seed, ledger);
  const instructor = { browser: await signIn(site, cohort.instructor), ledger };
  await recordWrites(site.database);
  await site.database.$disconnect();

  log(`Working for ${seconds - first} s, then waiting up to ${timeoutSeconds} s for the last results …`);
  const over = AbortSignal.timeout((seconds - first) * 1000);
  const outOfTime = AbortSignal.timeout((seconds - first + timeoutSeconds) * 1000);
  // Every pause listens for the end, and a signal searches all its listeners each time.
  const ownOver = (): AbortSignal => AbortSignal.any([over]);
  const leave = (): void => [instructor, ...everybody].forEach(({ browser }) => browser.close());
  outOfTime.addEventListener('abort', leave);
  const started = sleep(-first * 1000);
  const [cpuMs, kills] = await Promise.all([
    started.then(() => site.meter.during(() => sleep(seconds * 1000))),
    started.then(() => killInTurn(site, options.kill ? killMoments(last, seconds, randomOf(seed)) : [])),
    watchCohort(instructor, cohort.id, over),
    ...everybody.map((learner) => work(learner, { habits, arrivalMs: (last - first) * 1000, over: ownOver() })),
  ]);
  leave();

  // Nobody follows a job whose acceptance was lost on the way, but it needs a result all the same.
  let stored = await readStored(site.database, cohort.learners);
  while (stored.jobs.some(({ outcome }) => outcome === null) && (await pause(1000, outOfTime)))
    stored = await readStored(site.database, cohort.learners);
  return {
    waits: Object.fromEntries(waitKinds.map((kind) => [kind, spreadOf(ledger.waits[kind])])) as LessonFigures['waits'],
    acknowledged: { drafts: ledger.drafts.length, jobs: ledger.jobs.length },
    pace: spreadOf(ledger.paces.filter((ms) => ms > 0)),
    cpuMs: canMeter ? cpuTimeOf((part) => Math.round(cpuMs[part])) : null,
    receivedBytes: everybody.reduce((sum, { browser }) => sum + browser.receivedBytes(), 0),
    kills,
    begunAgain: stored.jobs.filter(({ taken }) => taken > 1).length,
    faults: findFaults(ledger, stored, kills.filter(({ victim }) => victim !== 'site').length),
    errors: ledger.errors,
  };
}
