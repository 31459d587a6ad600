/** Makes the katas' openings. The judge plays each script's schedule on a reference solution. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgedKatas } from '#content/catalogue.ts';
import { type Opening, openingSchema } from '#content/opening/opening.ts';
import { narrate, type Script } from '#content/opening/script.ts';
import { linePerRecord } from '#contract/text/line-per-record.ts';
import { withEvents } from '#grader/kit/world/with-events.ts';
import { randomOf } from '#grader/sim/random.ts';
import { type Grader, replayCorrect } from './replay-correct.ts';
import { root } from './root.ts';

const fileOf = (kata: string, ...path: string[]): string => join(root, 'content/katas', kata, ...path);

export const scriptedKatas = judgedKatas
  .map(({ slug }) => slug)
  .filter((kata) => existsSync(fileOf(kata, 'opening.ts')));

const seed = 1;
/** If several of a suite's scenarios can read a schedule, the replay's seed must point to one of them. */
const firstScheduleSeed = randomOf(seed).split(0).uint32();

/** Throws if the execution breaks a rule, or lacks a step's event. */
export async function judgeOpening(judge: Grader, kata: string): Promise<Opening> {
  const { script } = (await import(fileOf(kata, 'opening.ts'))) as { script: Script };
  const { trace } = await replayCorrect(judge, {
    kata,
    language: script.solution.endsWith('.js') ? 'javascript' : 'typescript',
    source: readFileSync(fileOf(kata, 'solutions', script.solution), 'utf8'),
    seed,
    replay: { seed: firstScheduleSeed, schedule: script.schedule, invariant: script.rule },
  });
  const { steps, events } = narrate(script, trace.events);
  const { paragraphs, concepts, caption, spelling } = script;
  const drawn = { ...withEvents(trace, events), ...(spelling && { spelling }) };
  return openingSchema.parse({ paragraphs, concepts, caption, steps, trace: drawn });
}

export async function writeOpenings(judge: Grader, log: (line: string) => void): Promise<void> {
  for (const kata of scriptedKatas) {
    writeFileSync(fileOf(kata, 'opening.json'), linePerRecord(await judgeOpening(judge, kata)));
    log(`Wrote content/katas/${kata}/opening.json.`);
  }
}
