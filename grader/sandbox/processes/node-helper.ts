/** A helper's process that runs one of our Node.js programs behind the walls, and its limits per text. */
import type { Serializable } from 'node:child_process';
import type { Socket } from 'node:net';
import { chooseStep } from '../confine/choose-step.ts';
import { keepLastWords } from '../confine/last-words.ts';
import { startConfined, type Confined } from '../confine/start-confined.ts';
import { diedOfMemory } from './died-of-memory.ts';
import type { Attempt, HelperProcess } from './helper.ts';
import { createInbox } from './inbox.ts';
import { within, type Allowance } from './watch-process.ts';

export interface HelperProgram {
  /** What the operator's log calls it. */
  name: string;
  /** What follows `node`: any flags, the program's file and its arguments. */
  args: readonly string[];
  /** The files and folders that it may read. It cannot write, start a process or load native code. */
  reads: readonly string[];
  /** MiB of V8 heap, which a text exhausts first. */
  heapMib: number;
}

/** Messages from the process. */
export type HelperMessage<Answer, Ready = undefined> =
  | { kind: 'ready'; value: Ready }
  /** `spent`: the process must not be asked again. */
  | { kind: 'answered'; answer: Answer; spent: boolean }
  | { kind: 'broken'; note: string };

export interface NodeHelper<Text, Answer, Ready = undefined> extends HelperProcess<Text, Answer> {
  ready: Promise<Ready>;
  pid(): number;
}

async function start({ args, reads, heapMib }: HelperProgram): Promise<Confined> {
  const { step } = await chooseStep();
  const flags = ['--no-warnings', `--max-old-space-size=${heapMib}`, '--permission'];
  const allowed = reads.map((path) => `--allow-fs-read=${path}`);
  const command = [process.execPath, ...flags, ...allowed, ...args] as const;
  return startConfined(step, { command, env: { TZ: 'UTC' }, reads, ipc: true });
}

/** The handles through which a child keeps our process alive. */
const handlesOf = ({ child }: Confined) => [
  child,
  child.channel,
  ...([child.stdin, child.stdout, child.stderr] as Socket[]),
];

/** `allowance` is per text. */
export function openNodeHelper<Text extends Serializable, Answer, Ready = undefined>(
  program: HelperProgram,
  allowance: Allowance,
): NodeHelper<Text, Answer, Ready> {
  const { name, heapMib } = program;
  const inbox = createInbox<HelperMessage<Answer, Ready> | { kind: 'ended'; how: string }>();
  let lastWords = (): string => '';
  let pid: number | undefined;
  const started = start(program).then((confined) => {
    lastWords = keepLastWords(confined.child.stderr);
    confined.child.stdout.resume();
    confined.pid.then((id) => (pid = id), String);
    confined.child.on('message', (message) => inbox.put(message as HelperMessage<Answer, Ready>));
    return confined;
  });
  const gone = started
    .then(({ ended }) => ended)
    .then(({ code, signal }) => signal ?? `exit ${code}`, String)
    .then((how) => inbox.close({ kind: 'ended', how }));

  const ready = async () => {
    const message = await inbox.next();
    if (message.kind !== 'ready') throw new Error(`Could not load ${name}: ${JSON.stringify(message)} ${lastWords()}`);
    const confined = await started;
    pid = await confined.pid;
    // An idle helper must not keep our process alive.
    for (const handle of handlesOf(confined)) handle?.unref();
    return message.value;
  };
  const attempt = async (text: Text): Promise<Attempt<Answer>> => {
    const { child } = await started;
    const reached = await within(pid!, allowance, () => {
      child.send(text, () => undefined);
      return inbox.next();
    });
    switch (reached.kind) {
      case 'answered':
      case 'exhausted':
        return reached;
      case 'ended':
        // V8 prints a message if its heap is full. A signal without one came from outside.
        return diedOfMemory(reached.how, lastWords())
          ? { kind: 'exhausted', resource: 'memory', limit: heapMib }
          : { kind: 'lost', note: `${name} ended with ${reached.how}: ${lastWords()}` };
      default:
        return { kind: 'lost', note: 'note' in reached ? reached.note : `${name} sent an unexpected ready message` };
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
