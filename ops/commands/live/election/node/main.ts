/**
 * One node's process: it gives a solution the contract's `Environment` over a real server, and reports what it does.
 */
import { once } from 'node:events';
import { inspect } from 'node:util';
import { host, thrown } from '#ops/commands/live/solution/inside.ts';
import type { SolutionReport } from '#ops/commands/live/solution/reports.ts';
import { beatMs, callsMax, leaseMs, type Report, type Setup } from './messages.ts';
import { clockMs, createTurns } from './turns.ts';

type Module = { Candidate: new (environment: object) => { start(): unknown } };

let isOver = false;

function report(message: Report | SolutionReport): void {
  // If the command has gone, the tether is about to end this process.
  if (!isOver) process.send!(message, () => {});
  isOver ||= message.kind === 'threw' || message.kind === 'flooded';
}

const turns = createTurns((error) => report(thrown(error)));
const callTimes: number[] = [];

function countCall(): void {
  const now = clockMs();
  if (callTimes.push(now) > callsMax && now - callTimes.shift()! < 10_000) report({ kind: 'flooded' });
}

/** The part of the environment that differs by service. Only that service's library is loaded. */
async function serviceFor({ service, address }: Setup): Promise<object> {
  if (service === 'etcd') {
    const { etcdOver, openEtcd } = await import('./etcd-client.ts');
    const client = openEtcd(address);
    // Connects before the clock starts.
    await client.get('jobs');
    return { election: 'jobs', ttl: leaseMs / 1_000, etcd: etcdOver(client, turns, countCall) };
  }
  const { connectZooKeeper } = await import('./zookeeper-client.ts');
  const connect = (listener: () => void) =>
    connectZooKeeper({ address, timeoutMs: leaseMs }, turns, listener, countCall);
  return { election: '/jobs', sessionTimeout: leaseMs, connect };
}

function setTimer(milliseconds: number, callback: () => void): number {
  if (typeof milliseconds !== 'number' || Number.isNaN(milliseconds))
    throw new TypeError(`A delay must be a number of milliseconds, not ${inspect(milliseconds)}.`);
  return turns.setTimer(milliseconds, callback);
}

function environmentFor({ id }: Setup, service: object): object {
  const startedAt = clockMs();
  let leadsWith: number | undefined;
  return {
    ...service,
    id,
    lead(token: number): void {
      if (!Number.isFinite(token)) throw new TypeError(`lead needs a number as its token, not ${inspect(token)}.`);
      if (token === leadsWith) return;
      if (leadsWith !== undefined)
        throw new Error(`lead(${token}) came while the node led with token ${leadsWith}. Call follow first.`);
      leadsWith = token;
      countCall();
      report({ kind: 'lead', at: clockMs(), token });
    },
    follow(): void {
      if (leadsWith !== undefined) report({ kind: 'follow', at: clockMs() });
      leadsWith = undefined;
    },
    now: () => clockMs() - startedAt,
    sleep: (milliseconds: number) => new Promise<void>((resolve) => setTimer(milliseconds, resolve)),
    setTimer,
    clearTimer: turns.clearTimer,
    random: Math.random,
  };
}

function beat(): void {
  const at = clockMs();
  turns.postDueTimers();
  turns.post(() => {
    report({ kind: 'beat', at });
    turns.setTimer(beatMs, beat);
  });
}

const [setup] = (await once(process, 'message')) as [Setup];
const service = await serviceFor(setup);
report({ kind: 'ready' });
await once(process, 'message');

const instantiate = host<Module>(setup.code, 'Candidate', report);
beat();
turns.post(() => {
  const { Candidate } = instantiate();
  new Candidate(environmentFor(setup, service)).start();
});
