/** Brings a cluster to the position in which the first move is made. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { Cluster } from './cluster.ts';

type Openable = Pick<Cluster<unknown, unknown, unknown>, 'open'>;

export interface Opened<C> {
  cluster: C;
  /** Why the game does not begin where the opening asked. */
  note?: string;
}

interface Way<C> {
  shown: readonly TraceEvent[];
  /** Whether the judge's own code, which is secret, played some of the nodes. */
  scripted: boolean;
  /** A cluster with the counterexample's schedule. */
  replaying(): C;
  /** The same nodes and disks, to which nothing happens. */
  fresh(): C;
}

const notes = {
  scripted: 'The judge played the other nodes, so you start from the beginning, with your code on every node.',
  lost: 'This execution cannot be played again up to that event, so you start from the beginning.',
};

export function* atStart<C extends Openable>(cluster: C): Steps<Opened<C>> {
  yield* cluster.open([]);
  return { cluster };
}

/** Opens just after a counterexample's `shown` events, or at its start if they cannot be played again. */
export function* atStep<C extends Openable>({ shown, scripted, replaying, fresh }: Way<C>): Steps<Opened<C>> {
  if (!scripted) {
    const cluster = replaying();
    if (yield* cluster.open(shown)) return { cluster };
  }
  const { cluster } = yield* atStart(fresh());
  return { cluster, note: scripted ? notes.scripted : notes.lost };
}
