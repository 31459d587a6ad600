/** Remembers how far each graded file got, so that the next verdict's text can say what an edit changed. */
import { hash } from 'node:crypto';
import { mkdir, stat, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import type { GradeRequest } from '#contract/judge/request.ts';
import { baselineOf, baselineSchema, type Change, changesSince } from '#contract/verdict/change.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { root } from '#ops/build/root.ts';
import { readSource } from './read-source.ts';

/** It keeps `before` too, so that grading the same source again prints the same text. */
const noteSchema = z.object({ sourceHash: z.string(), now: baselineSchema, before: baselineSchema.optional() });

/** Notes the verdict under `home`. A note that cannot be read or written costs only the comparison. */
export async function noteEdit(
  file: string,
  { kata, part, schedules, source }: Omit<GradeRequest, 'language'>,
  verdict: Verdict,
  home = root,
): Promise<Change[]> {
  const now = baselineOf(verdict);
  // Root would leave files that the code's owner cannot delete.
  if (!now || (await stat(home)).uid !== (process.getuid?.() ?? 0)) return [];
  const folder = join(home, '.data-graded');
  const path = join(folder, hash('sha256', JSON.stringify([resolve(file), kata, part, schedules])));
  const last = await readSource(path)
    .then((text) => noteSchema.parse(JSON.parse(text)))
    .catch(() => undefined);
  const sourceHash = hash('sha256', source);
  const before = last?.sourceHash === sourceHash ? last.before : last?.now;
  await mkdir(folder, { recursive: true })
    .then(() => writeFile(path, JSON.stringify({ sourceHash, now, before })))
    .catch(() => undefined);
  return changesSince(before, verdict);
}
