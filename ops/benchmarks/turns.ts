/**
 * `npm run bench:turns`: how long a learner waits for a verdict while another floods the judge with endless loops,
 * compared with an idle judge. The target is 3 s. It also measures taking a job from a long queue.
 *
 *     npm run --silent bench:turns -- [--json]
 *
 * It uses a temporary installation without a site. It is not a test, because other load on the machine changes the
 * result.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { grouped } from '#contract/text/counted.ts';
import { ensureGenerated } from '../build/products.ts';
import { root } from '../build/root.ts';
import { withMeasuredSite } from '../server/installation/measured-site.ts';
import { abandon, isDone, submit, withQueue, type Queue } from './turns/queue.ts';

const log = (line: string): void => console.error(line);

const kata = 'raft-election';
const solution = readFileSync(join(root, `content/katas/${kata}/solutions/roles.ts`), 'utf8');
const rounds = 5;
/** Each takes the judge five seconds. */
const loops = 12;

/** Milliseconds from submission to verdict. */
async function measureVerdict(queue: Queue): Promise<number> {
  const startedAt = performance.now();
  const [id] = await submit(queue, kata, [solution]);
  while (!(await isDone(queue, id!))) await pause(10);
  return Math.round(performance.now() - startedAt);
}

async function measureFlooded(queue: Queue): Promise<number> {
  const flood = await submit(queue, kata, Array<string>(loops).fill(`${solution}\nwhile (true);`));
  const ms = await measureVerdict(queue);
  await abandon(queue, flood);
  return ms;
}

async function measure(queue: Queue): Promise<{ idleMs: number[]; floodedMs: number[] }> {
  const figures = { idleMs: [] as number[], floodedMs: [] as number[] };
  await measureVerdict(queue); // The first one warms up.
  for (let round = 1; round <= rounds; round += 1) {
    figures.idleMs.push(await measureVerdict(queue));
    figures.floodedMs.push(await measureFlooded(queue));
    log(`Round ${round} of ${rounds}: ${figures.idleMs.at(-1)} ms idle, ${figures.floodedMs.at(-1)} ms flooded`);
  }
  return figures;
}

await runCommand(async () => {
  const { flags } = parseFlags(process.argv.slice(2), { flags: { json: 'switch' } });
  await ensureGenerated(log);
  const figures = await withMeasuredSite(log, (site) => withQueue(site, measure), ['worker']);
  log('Draining two long queues …');
  // Imported late: it needs the generated client.
  const taking = await (await import('./turns/taking.ts')).measureTaking();
  if (flags.json) return console.log(JSON.stringify({ ...figures, taking }));
  const worst = (times: number[]): string => `${Math.max(...times)} ms`;
  console.log(
    `Slowest of ${rounds} verdicts: ${worst(figures.idleMs)} with an idle judge, ${worst(figures.floodedMs)} behind ${loops} infinite loops.`,
  );
  for (const { waiting, meanMs, firstMs } of [taking.short, taking.long])
    console.log(
      `Taking ${grouped(waiting)} jobs: ${meanMs.toFixed(1)} ms on average, ${firstMs.toFixed(0)} ms for the first.`,
    );
  console.log(`A job from the longer queue costs ${taking.ratio.toFixed(2)} times as much.`);
});
