/** Makes the katas' openings. The judge plays each script's schedule on a reference solution, and chooses a folder's execution itself. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgedKatas } from '#content/catalogue.ts';
import { playOpening, type Running } from '#content/folder-files/check/play-opening.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { unpickedExecution } from '#content/folder-files/parse-opening.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { examplePath } from '#content/kata-files/read-kata.ts';
import { type Opening, type OpeningExample, openingSchema } from '#content/opening/opening.ts';
import { narrate, type Script } from '#content/opening/script.ts';
import { linePerRecord } from '#contract/text/line-per-record.ts';
import { withEvents } from '#grader/kit/world/with-events.ts';
import { randomOf } from '#grader/sim/random.ts';
import { drawKataPictures, picturesPath } from './kata-pictures.ts';
import { type Grader, replayCorrect } from './replay-correct.ts';
import { root } from './root.ts';

const fileOf = (kata: string, ...path: string[]): string => join(root, 'content/katas', kata, ...path);

export const scriptedKatas = judgedKatas
  .map(({ slug }) => slug)
  .filter((kata) => existsSync(fileOf(kata, 'opening.ts')));

export const folderKatas = judgedKatas.filter(({ inFolder }) => inFolder).map(({ slug }) => slug);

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

/** A folder that we ship has an execution, whether or not its opening.md asks. Throws if `kata check` would object. */
export async function judgeExample(judge: Running, slug: string): Promise<OpeningExample> {
  const kata = parseFolder(readFolder(fileOf(slug)));
  const { line, example } = await playOpening(kata, kata.execution ?? unpickedExecution(kata.description), judge);
  if (!example) throw new Error([`${slug}: ${line.text}`, ...line.details].join('\n'));
  return example;
}

export async function writeOpenings(judge: Grader & Running, log: (line: string) => void): Promise<void> {
  for (const kata of scriptedKatas) {
    writeFileSync(fileOf(kata, 'opening.json'), linePerRecord(await judgeOpening(judge, kata)));
    log(`Wrote content/katas/${kata}/opening.json.`);
  }
  for (const kata of folderKatas) {
    writeFileSync(examplePath(kata), linePerRecord(await judgeExample(judge, kata)));
    log(`Wrote content/opening/folders/${kata}.json.`);
  }
  writeFileSync(picturesPath, await drawKataPictures());
  log('Wrote public/kata-pictures.svg.');
}
