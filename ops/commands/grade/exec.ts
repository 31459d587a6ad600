/** `grade KATA --exec COMMAND`: judges a program on this machine, and says what sets its verdict apart. */
import { join } from 'node:path';
import { readFolderWording, readWording } from '#content/kata-files/read-vocabulary.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { gradeProgram, type ProgramRequest, type ProgramResult } from '#grader/exec/grade-program.ts';
import { defaultTimeouts } from '#grader/exec/protocol.ts';
import type { Progress } from '#grader/exec/task-runner.ts';
import { root } from '#ops/build/root.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { stopSignal } from '#ops/server/stop-signal.ts';
import { UsageError } from './exit-code.ts';
import { shown } from './paint.ts';
import { type ExecRequest, gradeLine } from './read-command.ts';
import { showStatus } from './status-line.ts';

/** `args` are the command's own. `notes` are the lines that follow the verdict. */
export async function gradeExec(
  request: ExecRequest,
  args: string[],
  folder?: JudgedKata,
): Promise<{ verdict: Verdict; notes: string[] }> {
  const result = await gradeCommand(request, folder);
  return { verdict: result.verdict, notes: notesOn(result, request, args) };
}

type Driver = ProgramRequest['driver'];

export async function gradeCommand(request: ExecRequest, folder?: JudgedKata, driver?: Driver): Promise<ProgramResult> {
  if (process.platform === 'win32')
    throw new UsageError('--exec needs Linux or macOS. On Windows, run it in the Windows Subsystem for Linux.');
  try {
    return await gradeProgram(programRequestOf(request, folder, driver), { signal: stopSignal(), onProgress: show });
  } finally {
    showStatus('');
  }
}

export function programRequestOf(request: ExecRequest, folder?: JudgedKata, driver?: Driver): ProgramRequest {
  const kata = folder ?? suiteFiles().find(({ slug }) => slug === request.kata);
  // A kata that someone has added may take only TypeScript and JavaScript.
  if (!kata?.facadeFile) throw new UsageError(`--exec cannot judge ${request.kata}, because that kata has no facade.`);
  const wording = kata.folder
    ? readFolderWording(kata.folder.description, driver?.language ?? 'protocol')
    : readWording(join(root, 'content/katas', kata.slug), 'protocol');
  return { ...request, kata, wording: wording!, driver };
}

const stderrLinesMax = 20;

export function stderrLines(stderr: string): string[] {
  const tail = stderr.trimEnd().split(/\r?\n/).slice(-stderrLinesMax);
  return ['The end of its standard error:', ...tail.map((line) => `  ${shown(line)}`)];
}

function notesOn(
  { verdict, unchecked, stderr }: ProgramResult,
  { seed, replay }: ExecRequest,
  args: string[],
): string[] {
  // After hundreds of schedules, the end of a log explains nothing but a crash.
  const helps = (verdict.kind === 'crashed' && !verdict.unfinished) || replay !== undefined;
  const again = seed === undefined ? [...args, '--seed', String(verdict.seed)] : args;
  return [
    ...(helps && stderr.trim() !== '' ? [...stderrLines(stderr), ''] : []),
    ...unchecked.map(({ id, title }) => `Not checked, because the judge has no source: ${title} (${id}).`),
    'Your program ran on this machine, without a sandbox. Nothing is recorded, on a site or anywhere else.',
    `To repeat this run: ${gradeLine(again.map(shellWord).join(' '))}`,
  ];
}

function show(progress: Progress): void {
  switch (progress.kind) {
    case 'progress':
      return showStatus(
        `${progress.schedules.toLocaleString('en')} of ${progress.of.toLocaleString('en')} schedules …`,
      );
    case 'replaying':
      return showStatus('Checking that your program is deterministic …');
    case 'slow-start':
      showStatus('');
      console.error(
        `Waiting up to ${defaultTimeouts.startMs / 1_000} s for your program to answer \`hello\` and flush its output …`,
      );
  }
}
