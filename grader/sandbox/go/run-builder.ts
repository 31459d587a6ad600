/** Runs builder/ behind the walls, in a folder of its own. Everything that comes back is hostile. */
import { chmod, chown, mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { chooseStep } from '../confine/choose-step.ts';
import { keepLastWords } from '../confine/last-words.ts';
import { type Confined, startConfined } from '../confine/start-confined.ts';
import { childId } from '../confine/steps.ts';
import type { Limits } from '../limits.ts';
import { putOnBill } from '../processes/processor-time.ts';
import { supply } from '../processes/supply.ts';
import { within } from '../processes/watch-process.ts';

/** The most that the compiler or the linker may write to one file. A usual module takes 2 to 4. */
export const fileMib = 16;
const fileBytes = fileMib * 2 ** 20;

/** The fields of `order` in builder/main.go that depend on the source. */
export interface Order {
  toolchain: string;
  source: string;
  contract: string;
  contractPath: string;
  main: string;
  importable: readonly string[];
  ownTable: string;
  wholeTable: string;
  language: string;
  link: boolean;
}

const findingSchema = z.object({ kind: z.string(), text: z.string(), line: z.int(), column: z.int() });
export type Finding = z.infer<typeof findingSchema>;

const answerSchema = z.object({
  offences: z.array(findingSchema),
  unparsed: findingSchema.nullable(),
  declared: z.array(findingSchema),
  formatted: z.string().nullable(),
  stopped: z
    .object({
      step: z.enum(['parse', 'contract', 'compile', 'bind', 'link']),
      exhausted: z.enum(['', 'time', 'memory']),
      output: z.string(),
    })
    .nullable(),
  cpuMs: z.number(),
});
/** `module` is empty unless it was linked. */
export type BuilderAnswer = z.infer<typeof answerSchema> & { module: Buffer };

/** Rejects for every failure of ours. */
export async function runBuilder(order: Order, limits: Limits): Promise<BuilderAnswer> {
  const { step } = await chooseStep();
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dojo-go-')));
  let confined: Confined | undefined;
  try {
    if (step.drops === 'user') await lendToChild(folder);
    confined = startConfined(step, {
      command: [join(order.toolchain, 'builder')],
      env: { GOMAXPROCS: '1' },
      reads: [order.toolchain],
      writes: { folder, fileBytes },
    });
    const cpuSeconds = Math.ceil(limits.cpuMs / 1_000);
    const whole = { ...order, folder, limits: { cpuSeconds, memoryMib: limits.memoryMib, fileBytes } };
    const answer = await askBuilder(confined, JSON.stringify(whole), limits);
    putOnBill(answer.cpuMs);
    // The watch saw only the builder, which looks starved while its compiler works.
    const nowMs = performance.now();
    supply.note(answer.cpuMs, nowMs, nowMs);
    return answer;
  } finally {
    confined?.kill();
    await confined?.pid.then(() => confined!.ended).catch(() => undefined);
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * The folder stays ours, because a container's root may have no right to empty another user's. If it may not even
 * change the group, as in compose.yaml, the child enters as anyone.
 */
const lendToChild = (folder: string): Promise<void> =>
  chown(folder, -1, childId).then(
    () => chmod(folder, 0o770),
    () => chmod(folder, 0o703),
  );

/** The module, and a line of JSON that holds gofmt's text. */
const answerBytesMax = 3 * fileBytes;

async function askBuilder(
  confined: Confined,
  order: string,
  { cpuMs, memoryMib, idleMs }: Limits,
): Promise<BuilderAnswer> {
  const { stdin, stdout, stderr } = confined.child;
  const lastWords = keepLastWords(stderr);
  const parts: Buffer[] = [];
  let bytes = 0;
  stdout.on(
    'data',
    (part: Buffer) => void ((bytes += part.length) > answerBytesMax ? confined.kill() : parts.push(part)),
  );
  // This watches the builder, which parses and formats. It watches the compiler itself, and is idle meanwhile.
  const allowance = { cpuMs: cpuMs / 2, memoryMib, idleMs: 4 * idleMs, pauseMs: 20 };
  const ended = await within(await confined.pid, allowance, () => {
    stdin.on('error', () => undefined).end(order);
    return confined.ended;
  });
  if ('kind' in ended) {
    if (ended.kind === 'stalled') throw new Error(`Go’s builder stalled: ${ended.note}`);
    const stopped = { step: 'parse', exhausted: ended.resource === 'time' ? 'time' : 'memory', output: '' } as const;
    return { offences: [], unparsed: null, declared: [], formatted: null, stopped, cpuMs: 0, module: Buffer.alloc(0) };
  }
  if (ended.code !== 0) throw new Error(`Go’s builder ended with ${ended.signal ?? ended.code}: ${lastWords()}`);
  const all = Buffer.concat(parts);
  const end = all.indexOf('\n');
  return { ...answerSchema.parse(JSON.parse(all.toString('utf8', 0, end))), module: all.subarray(end + 1) };
}
