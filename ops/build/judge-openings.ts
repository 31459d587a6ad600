/** Makes the katas' openings. The judge plays each script's schedule on a reference solution. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgedKatas } from '#content/catalogue.ts';
import { type Opening, openingSchema } from '#content/opening/opening.ts';
import { narrate, type Script } from '#content/opening/script.ts';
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

/** JSON with one line per paragraph, step and event, so that a diff shows which of them changed. */
function inLines(value: unknown, indent = ''): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const inner = `${indent}  `;
  const block = (lines: string[]) => `\n${lines.map((line) => inner + line).join(',\n')}\n${indent}`;
  if (Array.isArray(value)) return value.length === 0 ? '[]' : `[${block(value.map((item) => JSON.stringify(item)))}]`;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${block(fields.map(([name, field]) => `"${name}": ${inLines(field, inner)}`))}}`;
}

export async function writeOpenings(judge: Grader, log: (line: string) => void): Promise<void> {
  for (const kata of scriptedKatas) {
    writeFileSync(fileOf(kata, 'opening.json'), `${inLines(await judgeOpening(judge, kata))}\n`);
    log(`Wrote content/katas/${kata}/opening.json.`);
  }
}
