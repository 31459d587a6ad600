/**
 * The judge must play each fault that a prompt or contract allows, or a program can rely on its absence. So a kata's
 * suite/promises.json quotes each “may” and “up to”, beside what plays it: a scenario's id or, if that says too little,
 * the name of a constant or function in suite/schedules.
 */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { readContract } from '../kata-files/read-code.ts';

/** No schedule can play a `permission`, which is up to the program, a `limit` on its size, or an `aside` on real systems. */
const promisesSchema = z.record(
  z.string(),
  z.union([z.array(z.string()).min(1), z.enum(['permission', 'limit', 'aside'])]),
);

type Promises = z.infer<typeof promisesSchema>;

const promisingWords = /\b(?:may|up to)\b(?!-)/gi;

/** A sentence reads the same in each language's comments, however it is wrapped. */
const unwrapped = (text: string): string => text.replace(/^\s*(?:\/\/|\*|#)(?=\s)/gm, '').replace(/\s+/g, ' ');

/** One sentence per fault. `texts` are the prompt and the contracts. */
export function promiseFaults(texts: readonly string[], promises: Promises, known: readonly string[]): string[] {
  const text = texts.map(unwrapped).join('\n');
  const quotations = Object.keys(promises);
  const isQuoted = (index: number): boolean =>
    quotations.some((quotation) => {
      const start = text.lastIndexOf(quotation, index);
      return start >= 0 && index < start + quotation.length;
    });
  const unlisted = [...text.matchAll(promisingWords)].filter(({ index }) => !isQuoted(index));
  const named = new Set(Object.values(promises).flatMap((players) => (Array.isArray(players) ? players : [])));
  return [
    ...unlisted.map(({ index }) => `Say what plays “${text.slice(Math.max(0, index - 50), index + 50)}”.`),
    ...quotations.filter((quotation) => !text.includes(quotation)).map((gone) => `Nothing promises “${gone}”.`),
    ...[...named].filter((id) => !known.includes(id)).map((id) => `The suite has no scenario or schedule ${id}.`),
  ];
}

export function promiseFaultsIn(kataFolder: string, scenarios: readonly string[]): string[] {
  const read = (file: string): string | undefined =>
    existsSync(join(kataFolder, file)) ? readFileSync(join(kataFolder, file), 'utf8') : undefined;
  const texts = [
    read('prompt.md')!,
    ...(['typescript', 'python', 'go'] as const).map((language) => readContract(kataFolder, language)),
  ];
  const schedules = globSync('suite/schedules/*.ts', { cwd: kataFolder }).flatMap(
    (file) => read(file)!.match(/(?<=^(?:export )?(?:const|function) )\w+/gm) ?? [],
  );
  const promises = promisesSchema.parse(JSON.parse(read('suite/promises.json') ?? '{}'));
  return promiseFaults(texts, promises, [...scenarios, ...schedules]);
}
