/** Tells a working folder's verdict as a lesson, and keeps what the next one and the viewer need. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { isLocalLanguage } from '#contract/language/local-languages.ts';
import { budgetIn, executionOf, firstExecution } from '#contract/verdict/execution.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { readSource } from '../grade/read-source.ts';
import { type LessonOptions, lessonText, passedSteps } from './lesson-text.ts';
import { readWorded } from './read-worded.ts';
import { commandIn, stateFolder, verdictFile, type WorkingFolder } from '../grade/working-folder.ts';

/** A file that cannot be read or written costs only what it would have added. */
export async function tellLesson(
  verdict: Verdict,
  folder: WorkingFolder,
  source: string,
  options: Pick<LessonOptions, 'colours' | 'all'>,
): Promise<string> {
  const lesson = readWorded(folder);
  const state = join(folder.path, stateFolder);
  const noted = await readSource(join(state, 'reached')).catch(() => '');
  const reached = /^\d{1,3}$/.test(noted.trim()) ? Number(noted) : undefined;
  const passed = passedSteps(verdict, lesson.steps.length);
  if (passed !== undefined)
    await mkdir(state, { recursive: true })
      .then(() => writeFile(join(state, 'reached'), `${Math.max(passed, reached ?? 0)}\n`))
      .catch(() => undefined);
  const onward = [...(await viewerLines(verdict, folder, source)), ...submitLines(verdict, folder)];
  return [
    lessonText(asShown(verdict, folder), { ...options, lesson, reached }),
    ...(onward.length > 0 ? ['', ...onward] : []),
  ].join('\n');
}

/** The protocol calls it a crash if a program hangs or is not deterministic, but its learner sees nothing crash. */
function asShown(verdict: Verdict, { language }: WorkingFolder): Verdict {
  const isTrouble = verdict.kind === 'crashed' && verdict.traceHash === '' && isLocalLanguage(language);
  return isTrouble ? { ...verdict, kind: 'rejected', reason: 'syntax', message: verdict.error } : verdict;
}

async function viewerLines(verdict: Verdict, { path, language }: WorkingFolder, source: string): Promise<string[]> {
  const name = firstExecution(verdict);
  if (name === null || budgetIn(executionOf(verdict, name))) return [];
  const file = join(path, verdictFile);
  try {
    await writeFile(file, `${JSON.stringify({ ...verdict, language, source })}\n`);
  } catch {
    return [];
  }
  const site = URL.parse('/viewer', process.env['QUORUM_DOJO_URL'] ?? '');
  const page = site ? `at ${site.href}` : 'at /viewer on a Quorum Dojo site';
  return [`To step through this execution, open ${relative('.', file)} ${page}.`];
}

function submitLines(verdict: Verdict, { path, folder, language }: WorkingFolder): string[] {
  if (verdict.kind !== 'passed' || folder !== undefined || isLocalLanguage(language)) return [];
  return [`To send it to your site, run this in its folder: ${commandIn(path, 'submit')}`];
}
