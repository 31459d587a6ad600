/** `kata check FOLDER`: reads the folder, refreshes its generated files, and prints each finding as it comes. */
import { resolve } from 'node:path';
import { checkKata, type Grading, programsOf, type Report, withoutGo } from '#content/folder-files/check/check-kata.ts';
import { openingLines } from '#content/folder-files/check/opening-lines.ts';
import { playOpening } from '#content/folder-files/check/play-opening.ts';
import { proofread } from '#content/folder-files/check/proofread.ts';
import { uncheckedLine } from '#content/folder-files/check/report-lines.ts';
import { typeNotes } from '#content/folder-files/check/type-notes.ts';
import { listFolder } from '#content/folder-files/list-folder.ts';
import { parseDescription, parseFolder, type WholeKata } from '#content/folder-files/parse-folder.ts';
import type { Program } from '#content/folder-files/parse-mutants.ts';
import { unpickedExecution } from '#content/folder-files/parse-opening.ts';
import { readWholeFolder } from '#content/folder-files/whole/whole-folder.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import type { Description } from '#contract/folder/description.ts';
import type { ReportLine } from '#contract/folder/task.ts';
import { type AuthorsJudge, billed, createJudge } from '#grader/judge.ts';
import { whyNoJudge } from '#grader/sandbox/why-no-judge.ts';
import { root } from '#ops/build/root.ts';
import { exitCodes, UsageError } from '../grade/exit-code.ts';
import { warn } from '../grade/explain.ts';
import { expectKata, orProblems } from '../grade/kata-folder.ts';
import { painter, shown } from '../grade/paint.ts';
import { prepareLanguage } from '../grade/prepare-language.ts';
import { whyUnreadable } from '../grade/read-source.ts';
import { showStatus } from '../grade/status-line.ts';
import { closingLines, findingLines, paintedLines, unfitLine } from './check-text.ts';
import { writeGenerated } from './write-generated.ts';

const paint = painter(process.stdout.isTTY && !process.env.NO_COLOR);
const exits = { fit: exitCodes.passed, unfit: exitCodes.notPassed, 'judge-failed': exitCodes.internalError };

function print(...lines: string[]): void {
  showStatus('');
  console.log(lines.join('\n'));
}

/** Returns the exit code. */
export async function checkFolder(folder: string, seeds: number): Promise<number> {
  expectKata(folder);
  const read = orProblems(() => readWholeFolder(listFolder(folder)));
  if (read.kind === 'problems') return reportProblems(read.problems);
  const { files, pictures, remarks } = read.kata;
  const opened = orProblems(() => parseFolder(files));
  if (opened.kind === 'problems') {
    // An author who has just changed kata.json needs its new types to mend the rest.
    const described = orProblems(() => parseDescription(files));
    if (described.kind === 'kata') refresh(folder, described.kata);
    printLines(remarks.lines);
    return reportProblems(opened.problems);
  }
  const whole = { ...opened.kata, warnsOnly: remarks.warnsOnly };
  printLines([...openingLines(whole, pictures, remarks), ...proofread(files, pictures)]);
  refresh(folder, whole.description, whole.mutants);
  const kata = await withoutUnjudgeable(whole);
  const { report, opening } = await judged(kata, folder, seeds);
  print(...closingLines(report, programsOf(whole).length - programsOf(kata).length, paint, opening));
  const remark = report.outcome === 'judge-failed' && whyNoJudge();
  if (remark) warn(`quorum-dojo: ${remark}`);
  return exits[report.outcome];
}

function printLines(lines: readonly ReportLine[]): void {
  for (const line of lines) print(...paintedLines(line, '', paint));
}

function reportProblems(problems: readonly string[]): number {
  print(
    ...problems.map((problem) => `${paint('red', '○')} ${problem.replaceAll('\n', '\n  ')}`),
    '',
    unfitLine(problems.length, paint),
  );
  return exitCodes.notPassed;
}

/** A folder that is read-only can still be checked. */
function refresh(folder: string, description: Description, mutants?: readonly Program[]): void {
  try {
    writeGenerated(folder, description, mutants);
  } catch (error) {
    print(`${paint('yellow', '◌')} Cannot refresh the folder generated: ${whyUnreadable(error as Error)}.`);
  }
}

/** Leaves out the programs in Go if the machine has no Go, unless that leaves no solution. */
export async function withoutUnjudgeable(whole: WholeKata, say = print, prepare = prepareLanguage): Promise<WholeKata> {
  const { kata, left } = withoutGo(whole);
  try {
    if (left.length > 0) await prepare('go', warn);
    return whole;
  } catch (error) {
    if (!(error instanceof UsageError) || kata.solutions.length === 0) throw error;
    say(...paintedLines(uncheckedLine(left, error.message), '', paint));
    return kata;
  }
}

export const billedGrading = (judge: AuthorsJudge): Grading => ({
  grade: (request, onSuiteReport) => billed(() => judge.grade(request, undefined, onSuiteReport)),
  measureMemory: (request) => judge.measureMemory(request),
  countHits: (request, hitsMax) => judge.countHits(request, hitsMax),
});

async function judged(
  kata: WholeKata,
  folder: string,
  seeds: number,
): Promise<{ report: Report; opening: ReportLine[] }> {
  const logged: string[] = [];
  const katas = [judgedForAuthor(kata)];
  const judge = createJudge({ katas, children: 1, forAuthor: true, log: (line) => logged.push(line) });
  try {
    for (const note of await typeNotes(kata, judge)) print(...paintedLines(note, folder, paint));
    // It comes first, so that an author who is writing captions need not wait for the rest.
    const isShipped = resolve(folder) === resolve(root, 'content/katas', kata.description.slug);
    const execution = kata.execution ?? (isShipped && unpickedExecution(kata.description));
    const opening = execution ? [(await playOpening(kata, execution, judge)).line] : [];
    printLines(opening);
    const report = await checkKata(kata, billedGrading(judge), {
      seeds,
      onTrial: ({ file }, seed) => showStatus(`Judging ${shown(file)} with seed ${seed} …`),
      onFinding: (finding) => print(...findingLines(finding, folder, paint)),
    });
    // The log would only repeat a suite's error.
    if (report.outcome === 'judge-failed') logged.forEach(warn);
    const isSpoilt = report.outcome === 'fit' && opening[0]?.mark === 'bad';
    return { report: isSpoilt ? { ...report, outcome: 'unfit' } : report, opening };
  } finally {
    await judge.close();
  }
}
