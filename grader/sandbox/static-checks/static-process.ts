/** One process that runs a kata's static checks, and its limits per submission. */
import type { Socket } from 'node:net';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { StaticFinding, StaticRule, Submitted } from '#contract/judge/static-checks.ts';
import { chooseStep } from '../confine/choose-step.ts';
import { packageFolders, staticSources } from '../confine/code-paths.ts';
import { keepLastWords } from '../confine/last-words.ts';
import { startConfined, type Confined } from '../confine/start-confined.ts';
import { diedOfMemory } from '../processes/died-of-memory.ts';
import type { Attempt, HelperProcess } from '../processes/helper.ts';
import { createInbox } from '../processes/inbox.ts';
import { within, type Allowance } from '../processes/watch-process.ts';

/** Messages from the process. */
type StaticMessage =
  | { kind: 'ready'; rules: StaticRule[] }
  /** `spent`: the process must not be asked again. */
  | { kind: 'checked'; findings: StaticFinding[]; spent: boolean }
  | { kind: 'broken'; note: string };

/** A hundred times the CPU time that a submission takes. */
export const staticAllowance: Allowance = { cpuMs: 10_000, idleMs: 30_000, memoryMib: 1_024 };
/** MiB of V8 heap, which a text exhausts first. */
const heapMib = 256;
const childFile = fileURLToPath(new URL('./static-child.ts', import.meta.url));

export interface StaticProcess extends HelperProcess<Submitted, StaticFinding[]> {
  /** Resolves to the rules. */
  ready: Promise<readonly StaticRule[]>;
  pid(): number;
}

/** The process may read code, and nothing else: it cannot write, start a process or load native code. */
async function startStaticChild(file: string): Promise<Confined> {
  const { step } = await chooseStep();
  const shared = [...staticSources(), ...packageFolders()];
  const reads = shared.some((folder) => file.startsWith(`${folder}/`)) ? shared : [...shared, dirname(file)];
  // Optimising PostgreSQL's parser would take two seconds and 500 MiB, enough to get the process replaced.
  const flags = ['--no-warnings', '--liftoff-only', `--max-old-space-size=${heapMib}`, '--permission'];
  const allowed = reads.map((path) => `--allow-fs-read=${path}`);
  const command = [process.execPath, ...flags, ...allowed, childFile, pathToFileURL(file).href] as const;
  return startConfined(step, { command, env: { TZ: 'UTC' }, reads, ipc: true });
}

/** The handles through which a child keeps our process alive. */
const handlesOf = ({ child }: Confined) => [
  child,
  child.channel,
  ...([child.stdin, child.stdout, child.stderr] as Socket[]),
];

/** `file` is the absolute path of a module that default-exports `StaticChecks`. */
export function openStaticProcess(file: string, allowance = staticAllowance): StaticProcess {
  const inbox = createInbox<StaticMessage | { kind: 'ended'; how: string }>();
  let lastWords = (): string => '';
  let pid: number | undefined;
  const started = startStaticChild(file).then((confined) => {
    lastWords = keepLastWords(confined.child.stderr);
    confined.child.stdout.resume();
    confined.pid.then((id) => (pid = id), String);
    confined.child.on('message', (message) => inbox.put(message as StaticMessage));
    return confined;
  });
  const gone = started
    .then(({ ended }) => ended)
    .then(({ code, signal }) => signal ?? `exit ${code}`, String)
    .then((how) => inbox.close({ kind: 'ended', how }));

  const ready = async () => {
    const message = await inbox.next();
    if (message.kind !== 'ready')
      throw new Error(`The static checks did not load: ${JSON.stringify(message)} ${lastWords()}`);
    const confined = await started;
    pid = await confined.pid;
    // An idle checker must not keep our process alive.
    for (const handle of handlesOf(confined)) handle?.unref();
    return message.rules;
  };
  const attempt = async (submitted: Submitted): Promise<Attempt<StaticFinding[]>> => {
    const { child } = await started;
    const reached = await within(pid!, allowance, () => {
      child.send(submitted, () => undefined);
      return inbox.next();
    });
    switch (reached.kind) {
      case 'checked':
        return { kind: 'answered', answer: reached.findings, spent: reached.spent };
      case 'exhausted':
        return reached;
      case 'ended':
        // V8 prints a message if its heap is full. A signal without one came from outside.
        return diedOfMemory(reached.how, lastWords())
          ? { kind: 'exhausted', resource: 'memory', limit: heapMib }
          : { kind: 'lost', note: `the static checks ended with ${reached.how}: ${lastWords()}` };
      default:
        return {
          kind: 'lost',
          note: 'note' in reached ? reached.note : 'the static checks sent an unexpected ready message',
        };
    }
  };
  const kill = async () => {
    const confined = await started.catch(() => undefined);
    if (confined) for (const handle of handlesOf(confined)) handle?.ref();
    confined?.kill();
    await gone;
  };
  return { ready: ready(), attempt, gone, kill, pid: () => pid! };
}
