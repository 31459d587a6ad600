/** `npm run --silent grade -- <kata> <file>`: the site's judge in a terminal, with no database or server. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { exitWith } from '#contract/command/failure.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { GradeRequest } from '#contract/judge/request.ts';
import { CannotReplay } from '#contract/verdict/replay.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { createJudge } from '#grader/judge.ts';
import { whyNoJudge } from '#grader/sandbox/why-no-judge.ts';
import { gradeExec } from './grade/exec.ts';
import { exitCodeOf, UsageError } from './grade/exit-code.ts';
import { explain, warn } from './grade/explain.ts';
import { noteEdit } from './grade/last-edit.ts';
import { prepareLanguage } from './grade/prepare-language.ts';
import { type Command, readCommand } from './grade/read-command.ts';
import { verdictText } from './grade/verdict-text.ts';
import { gradeLocal } from './working-folder/grade-local.ts';
import { watch } from './working-folder/watch.ts';

async function main(args: string[]): Promise<number> {
  const command = await readCommand(args);
  const { json, working } = command;
  if (working && command.watches)
    return watch(
      working,
      args.filter((arg) => !arg.startsWith('--watch')),
    );
  const { verdict, notes } = await grade(command, args).catch((error: unknown) => {
    throw error instanceof CannotReplay ? new UsageError(`${error.message}${adviceFor(command)}`) : error;
  });
  if (command.mayMeanFolder && verdict.kind !== 'internal-error' && verdict.suite !== command.replayedSuite)
    throw new UsageError(`Another suite gave that verdict.${adviceFor(command)}`);
  console.log(json ? JSON.stringify(verdict) : await textOf(verdict, command));
  // JSON stands alone on standard output.
  if (notes.length > 0) console[json ? 'error' : 'log'](['', ...notes].join('\n'));
  const remark = remarkOn(verdict, command);
  if (remark !== undefined) warn(`quorum-dojo: ${remark}`);
  return exitCodeOf(verdict.kind);
}

function grade({ request, folder }: Command, args: string[]): Promise<{ verdict: Verdict; notes: string[] }> {
  if ('command' in request) return gradeExec(request, args, folder);
  return 'built' in request ? gradeLocal(request, folder) : gradeSource(request, folder);
}

async function textOf(verdict: Verdict, { request, file, all, working }: Command): Promise<string> {
  const colours = process.stdout.isTTY && !process.env.NO_COLOR;
  // Less than a whole verdict says nothing about the steps.
  const isWhole = !request.replay && request.part === undefined && request.schedules === undefined;
  if (working && isWhole && 'source' in request) {
    // Imported late, because its Markdown tools would slow down every other call.
    const { tellLesson } = await import('./working-folder/lesson.ts');
    return tellLesson(verdict, working, request.source, { colours, all });
  }
  return verdictText(verdict, {
    colours,
    replay: request.replay,
    changes: file !== undefined && 'source' in request ? await noteEdit(file, request, verdict) : [],
    all,
    more: 'Add --all for the other counterexamples.',
  });
}

async function gradeSource(request: GradeRequest, folder?: JudgedKata): Promise<{ verdict: Verdict; notes: string[] }> {
  await prepareLanguage(request.language, warn);
  const judge = createJudge({ katas: folder ? [folder] : suiteFiles(), children: 1, log: warn, forAuthor: true });
  try {
    return { verdict: await judge.grade(request), notes: [] };
  } finally {
    await judge.close();
  }
}

function adviceFor({ request, mayMeanFolder }: Command): string {
  if (mayMeanFolder) return ` Name its kata before the file: a folder, or ${request.kata} for ours.`;
  // An exported execution lacks its verdict's seed, which some schedules need.
  return request.seed === undefined ? ' Try adding --seed N, with the seed that the site shows with the verdict.' : '';
}

function remarkOn({ kind, suite }: Verdict, { replayedSuite = suite }: Command): string | undefined {
  if (kind === 'internal-error') return whyNoJudge();
  return replayedSuite === suite ? undefined : 'the suite has changed since that verdict, so the replay may differ.';
}

await exitWith(await main(process.argv.slice(2)).catch(explain));
