/** Finds the execution to show in a verdict's file. Anybody may have written it. */
import { z } from 'zod';
import { inMebibytes } from '#contract/folder/pictures.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { budgetIn, executionOf, firstExecution, sampleName, traceOf } from '#contract/verdict/execution.ts';
import { rulesOf, verdictSchema } from '#contract/verdict/verdict.ts';
import type { ViewerProps } from '#ui/execution/viewer/viewer.tsx';

/** Twice what the judge allows for a verdict's traces. */
const bytesMax = 8 * 2 ** 20;
/** Far more than any kata has. A small file could otherwise ask for a billion. */
const lanesMax = 1_000;

export type Opened =
  | ({ kind: 'opened' } & Pick<ViewerProps, 'execution' | 'kata' | 'part' | 'suite' | 'rule' | 'code'>)
  | { kind: 'refused'; message: string };

const notVerdict = 'This file is not a verdict. Choose the verdict.json that grade wrote.';

/** `grade` adds these in a working folder. */
const codeSchema = z.object({ language: languageSchema.nullable().catch(null), source: z.string().catch('') });

export async function readVerdictFile(file: Blob): Promise<Opened> {
  if (file.size > bytesMax) return refused(`This file is larger than ${inMebibytes(bytesMax)}, so it is no verdict.`);
  const parsed = await parse(file).catch(() => undefined);
  if (!parsed) return refused(notVerdict);
  const { verdict, code } = parsed;
  const execution = executionOf(verdict, firstExecution(verdict) ?? sampleName);
  if (!execution || budgetIn(execution)) return refused('This verdict has no execution to step through.');
  if (traceOf(execution).nodes > lanesMax) return refused(notVerdict);
  const broken = execution.kind === 'violation' ? execution.violation.invariant : undefined;
  const rule = rulesOf(verdict)?.find(({ id }) => id === broken) ?? null;
  return { kind: 'opened', execution, kata: verdict.kata, part: verdict.part, suite: verdict.suite, rule, code };
}

const refused = (message: string): Opened => ({ kind: 'refused', message });

/** PowerShell redirects output as UTF-16, and npm prints lines of its own before it. */
async function parse(file: Blob) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { 0xff: 'utf-16le', 0xfe: 'utf-16be' }[bytes[0] ?? 0] ?? 'utf-8';
  const text = new TextDecoder(encoding).decode(bytes);
  const json: unknown = JSON.parse(text.slice(text.indexOf('{')));
  return { verdict: verdictSchema.parse(json), code: codeSchema.parse(json) };
}
