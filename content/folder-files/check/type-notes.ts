/** A suite's type errors, which come before a check's verdicts. They only warn, because the judge ignores types. */
import { join } from 'node:path';
import type { ReportLine } from '#contract/folder/task.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { generatedFiles } from '../generated-files.ts';
import type { JudgedParts } from '../parse-folder.ts';
import { noteLine } from './report-lines.ts';

interface TypeChecking {
  /** The first few errors, or undefined if the checker gave up. */
  checkTypes(files: ReadonlyMap<string, string>): Promise<{ line: number; message: string }[] | undefined>;
}

const root = join(import.meta.dirname, '../../..');

export async function typeNotes({ description, suite }: JudgedParts, judge: TypeChecking): Promise<ReportLine[]> {
  const types = [...generatedFiles(root, description, [])].filter(([path]) => path.startsWith('types/'));
  const errors = await judge.checkTypes(new Map([['suite.ts', suite], ...types]));
  if (!errors) return [noteLine('The types of suite.ts are not checked, because the checker gave up.')];
  if (errors.length === 0) return [];
  const text = `suite.ts has ${errors.length > 1 ? 'type errors' : 'a type error'}. The judge ignores types, so a rule may break wrongly, or never.`;
  const details = errors.map(({ line, message }) => `Line ${line}: ${printableLine(message)}`);
  return [{ ...noteLine(text), details }];
}
