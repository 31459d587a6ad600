/** The likeliest reason why people wait for the judge. */
import type { KataWork } from '#domain/work/queue/figures.ts';
import type { Figures } from './figures.ts';

export type SlowCause =
  /** Workers are alive but judging nothing. */
  | { kind: 'idle' }
  | { kind: 'retries'; retried: number; jobs: number }
  | { kind: 'worker-lost'; lost: number }
  /** `share` is the fraction of the judge's time, from 0 to 1. `kata` accounts for most of it. */
  | { kind: 'over-limit'; share: number; kata: string }
  | { kind: 'machine-busy'; load: number; cores: number }
  | { kind: 'too-few-slots'; people: number; inHand: number };

/** Reports faults before a lack of capacity, because more slots would not cure them. */
export function whySlow({ queue, workers, lostWorkers, recent, site }: Figures): SlowCause {
  const sum = (of: Exclude<keyof KataWork, 'kata'>): number =>
    recent.katas.reduce((total, kata) => total + kata[of], 0);
  const inHand = workers.reduce((total, { id }) => total + (queue.inHand[id] ?? 0), 0);
  // A busy worker is idle for an instant between two jobs.
  if (inHand === 0 && (recent.lastDoneSeconds ?? Infinity) > 5) return { kind: 'idle' };
  if (sum('retried') > sum('jobs') / 5) return { kind: 'retries', retried: sum('retried'), jobs: sum('jobs') };
  if (sum('overLimitSeconds') > sum('seconds') / 2) {
    const { kata } = recent.katas.toSorted((one, other) => other.overLimitSeconds - one.overLimitSeconds)[0]!;
    return { kind: 'over-limit', share: sum('overLimitSeconds') / sum('seconds'), kata };
  }
  if (lostWorkers > 0) return { kind: 'worker-lost', lost: lostWorkers };
  // Each running job adds one to the load.
  if (site.load > site.cores + inHand) return { kind: 'machine-busy', load: site.load, cores: site.cores };
  return { kind: 'too-few-slots', people: queue.people, inHand: Math.max(inHand, 1) };
}
