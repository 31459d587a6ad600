/**
 * `npm run bench:turns`: how long a learner waits for a verdict while another floods the judge with endless loops,
 * compared with an idle judge. The target is 3 s. It also measures taking a job from a long queue.
 *
 *     npm run --silent bench:turns -- [--json]
 *
 * It uses a temporary installation without a site. It is not a test, because other load on the machine changes the
 * result.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { encodeText } from '#contract/text/codec.ts';
import { grouped } from '#contract/text/counted.ts';
import { ensureGenerated } from '../build/products.ts';
import { root } from '../build/root.ts';
import { withMeasuredSite } from '../server/installation/measured-site.ts';
import { type Queue, withQueue } from './turns/queue.ts';

const log = (line: string): void => console.error(line);

const kata = 'raft-election';
const solution = readFileSync(join(root, `content/katas/${kata}/solutions/roles.ts`), 'utf8');
const rounds = 5;
/** Each takes the judge five seconds. */
const loops = 12;

let sources = 0;
/** Submits each of these as a new account, and returns the ids. Every source is unique. */
async function submit({ database, boss }: Queue, texts: readonly string[]): Promise<string[]> {
  // Imported late: it needs the generated client.
  const { tell } = await import('#domain/queue.ts');
  const account = { id: randomUUID(), email: `${randomUUID()}@example.test`, name: 'Somebody', passwordHash: '' };
  const { id: accountId } = await database.account.create({ data: account });
  const attempt = { accountId, kata, mode: 'practice', number: 1, startedAt: new Date(), contentHash: '' } as const;
  const { id: attemptId } = await database.attempt.create({ data: attempt });
  const ids: string[] = [];
  for (const text of texts) {
    const source = encodeText(`${text}\n// ${(sources += 1)}`);
    const { id } = await database.submission.create({
      data: { accountId, attemptId, kata, language: 'typescript', source },
    });
    await boss.send(jobQueue, { kind: 'submission', id }, { id });
    await tell(database, { kind: 'submission', id });
    ids.push(id);
  }
  return ids;
}

const isDone = async ({ database }: Queue, id: string): Promise<boolean> =>
  (await database.submission.findUniqueOrThrow({ where: { id }, select: { state: true } })).state === 'done';

/** Milliseconds from submission to verdict. */
async function measureVerdict(queue: Queue): Promise<number> {
  const startedAt = performance.now();
  const [id] = await submit(queue, [solution]);
  while (!(await isDone(queue, id!))) await pause(10);
  return Math.round(performance.now() - startedAt);
}

async function measureFlooded(queue: Queue): Promise<number> {
  const flood = await submit(queue, Array<string>(loops).fill(`${solution}\nwhile (true);`));
  const ms = await measureVerdict(queue);
  // Running jobs end by themselves.
  const ofFlood = { id: { in: flood } };
  await queue.database.submission.updateMany({ where: { ...ofFlood, state: 'queued' }, data: { state: 'done' } });
  await queue.boss.deleteQueuedJobs(jobQueue);
  while ((await queue.database.submission.count({ where: { ...ofFlood, state: 'running' } })) > 0) await pause(100);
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
