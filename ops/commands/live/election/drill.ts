/** The faults of a live run, in order: it kills one leader, and pauses the next beyond its lease. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProcessFailure } from '../outcome.ts';
import type { Throwaway } from '../servers/installed.ts';
import type { NodeProcess } from './node-process.ts';
import { leaseMs } from './node/messages.ts';
import type { Violation } from './result.ts';

/**
 * We wait in rounds, and a round ends only when the server has answered and each running node has had a turn. It counts
 * as this long however long it took, so a slow machine gives a solution more time.
 */
const roundMs = 250;
/** The longest that the contracts let an election take. */
const timeoutMs = leaseMs + 12_000;
/** A node that neither reports nor exceeds a limit for two minutes has been stopped from outside. */
const glances = { most: 6_000, pauseMs: 20 };

/** Why the drill ended early. */
export type Halt = ProcessFailure | { kind: 'leaderless'; violation: Violation };

class Halted extends Error {
  readonly halt: Halt;

  constructor(halt: Halt) {
    super(halt.kind);
    this.halt = halt;
  }
}

interface Stage {
  server: Pick<Throwaway, 'answers'>;
  nodes: readonly NodeProcess[];
  tell: (line: string) => void;
  signal: AbortSignal;
}

/** Resolves with undefined if it gets to its end. */
export async function drill(stage: Stage): Promise<Halt | undefined> {
  const { nodes, tell } = stage;
  try {
    await until(stage, () => nodes.every(({ state }) => state === 'ready'));
    for (const node of nodes) node.start();

    const first = await leader(stage, 'a-leader-once-faults-stop', 'the start');
    tell(`Killing the leader, ${first.id} …`);
    first.inflict('killed');

    const second = await leader(stage, 'takes-over', `the death of ${first.id}`);
    tell(`Pausing the next leader, ${second.id}, beyond its ${leaseMs / 1_000} s …`);
    second.inflict('paused');
    await wait(stage, leaseMs);
    await leader(stage, 'takes-over', `the end of the ${leaseMs / 1_000} s for which ${second.id} could lead`);

    tell(`Resuming ${second.id} …`);
    second.inflict('resumed');
    await wait(stage, leaseMs);
    return undefined;
  } catch (error) {
    if (error instanceof Halted) return error.halt;
    throw error;
  }
}

/** Waits for a running node that leads, and lets it lead for a moment. */
async function leader(stage: Stage, rule: Violation['rule'], since: string): Promise<NodeProcess> {
  const find = () => stage.nodes.find(({ state, leads }) => state === 'running' && leads);
  for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs += roundMs) {
    const hadLeader = find() !== undefined;
    await wait(stage, hadLeader ? 3 * roundMs : roundMs);
    const found = find();
    if (hadLeader && found) return found;
  }
  const message = `No node became leader and stayed so within ${timeoutMs / 1_000} s of ${since}.`;
  throw new Halted({ kind: 'leaderless', violation: { rule, message } });
}

async function wait(stage: Stage, milliseconds: number): Promise<void> {
  const { server, nodes, signal } = stage;
  for (let waitedMs = 0; waitedMs < milliseconds; waitedMs += roundMs) {
    const before = nodes.map(({ acts }) => acts.length);
    await sleep(roundMs, undefined, { signal });
    await until(stage, () => nodes.every(({ state, acts }, at) => state !== 'running' || acts.length > before[at]!));
    await server.answers(signal);
  }
}

async function until({ nodes, signal }: Stage, holds: () => boolean): Promise<void> {
  for (let glance = 0; glance < glances.most; glance++) {
    const failure = nodes.find((node) => node.failure)?.failure;
    if (failure) throw new Halted(failure);
    if (holds()) return;
    await sleep(glances.pauseMs, undefined, { signal });
  }
  throw new Error('A node has not run for two minutes.');
}
