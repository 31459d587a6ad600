/** One node's process: it gives a solution the contract's `Environment` over a real server, and reports what it does. */
import { Console } from 'node:console';
import { once } from 'node:events';
import { Writable } from 'node:stream';
import { inspect } from 'node:util';
import { runInThisContext } from 'node:vm';
import { absentHolder } from '../../../grader/sandbox/absent-globals.ts';
import { guestFile } from '../../../grader/sandbox/guest-module.ts';
import { beatMs, callsMax, leaseMs, linesMax, type Report, type Setup } from './messages.ts';
import { clockMs, createTurns } from './turns.ts';

type Module = () => { Candidate: new (environment: object) => { start(): unknown } };

let isOver = false;

function report(message: Report): void {
  // If the command has gone, the tether is about to end this process.
  if (!isOver) process.send!(message, () => {});
  isOver ||= message.kind === 'threw' || message.kind === 'flooded';
}

const stackOf = (error: unknown): string => (error instanceof Error ? String(error.stack) : '');

function threw(error: unknown): void {
  const text = error instanceof Error ? `${error.name}: ${error.message}` : inspect(error);
  report({ kind: 'threw', error: text.slice(0, 2_000), stack: stackOf(error).slice(-10_000) });
}

const turns = createTurns(threw);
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

/** Replaces the console, and the globals that the judge lacks: a timer of Node's own would bypass the turns. */
function installGlobals(): void {
  let lines = 0;
  const write = (chunk: Buffer, _encoding: string, done: () => void): void => {
    // The line after the last tells the command that there were more.
    for (const line of String(chunk)
      .replace(/\n$/, '')
      .split('\n', linesMax + 1))
      if (lines++ <= linesMax) report({ kind: 'printed', line: line.slice(0, 500) });
    if (lines > linesMax) for (const name of Object.keys(console)) Object.assign(console, { [name]: () => {} });
    done();
  };
  const get = (_: object, name: string): never => {
    throw new ReferenceError(`${name} does not exist here. Use the environment that your Candidate is given.`);
  };
  const console = new Console(new Writable({ write }));
  Object.assign(globalThis, { console, [absentHolder]: new Proxy({}, { get }) });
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

installGlobals();
process.on('unhandledRejection', threw);
process.on('uncaughtException', (error) => {
  if (!(error instanceof Error) || stackOf(error).includes(`${guestFile}:`)) return threw(error);
  // It came from outside the solution's turns, so it is ours or the library's.
  process.stderr.write(stackOf(error), () => process.exit(1));
});
beat();
turns.post(() => {
  const { Candidate } = (runInThisContext(setup.code, { filename: guestFile }) as Module)();
  new Candidate(environmentFor(setup, service)).start();
});
