/** `kata check` for an upload. One that is fit becomes its kata's newest version. */
import {
  checkKata,
  type Finding,
  type Grading,
  programsOf,
  type Report,
  usualSeeds,
  weakSpotIn,
  withoutGo,
} from '#content/folder-files/check/check-kata.ts';
import { openingLines } from '#content/folder-files/check/opening-lines.ts';
import { playOpening } from '#content/folder-files/check/play-opening.ts';
import { proofread } from '#content/folder-files/check/proofread.ts';
import { closingNotes, findingLine, noteLine, uncheckedLine } from '#content/folder-files/check/report-lines.ts';
import { typeNotes } from '#content/folder-files/check/type-notes.ts';
import { FolderError } from '#content/folder-files/layout.ts';
import { parseFolder, type WholeKata } from '#content/folder-files/parse-folder.ts';
import { judgedForAuthor } from '#content/kata-files/judged-folder.ts';
import { solutionCostsIn } from '#content/solution-costs/solution-costs.ts';
import { fileRemarksSchema, type ReportLine } from '#contract/folder/task.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Version } from '#domain/kata/read-version.ts';
import { decodeFiles } from '#domain/kata/stored-files.ts';
import { addVersion } from '#domain/work/own-kata/versions.ts';
import { billed } from '#grader/judge.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Ending } from './task-store.ts';
import type { TaskWork, Working } from './task-work.ts';

const problemLine = (problem: string): ReportLine => {
  const [text, ...details] = problem.split('\n');
  return { mark: 'bad', text: text!, details };
};

/** No judgement begins once the check has used `cpuMsMax`. */
export const checkUpload =
  (cpuMsMax = 60 * minuteMs): TaskWork =>
  async (task, working) => {
    const files = decodeFiles(task.files!);
    const { pictures } = task;
    const remarks = fileRemarksSchema.parse(task.remarks);
    const lines: ReportLine[] = [];
    try {
      const whole = { ...parseFolder(files), warnsOnly: remarks.warnsOnly };
      lines.push(...openingLines(whole, pictures, remarks), ...proofread(files, pictures));
      const kata = judgeablePart(whole, working, lines);
      const { outcome, findings } = await judgePrograms(kata, { ...working, cpuMsMax }, lines);
      if (outcome !== 'fit') return () => ({ outcome: 'unfit', lines });

      if (kata.execution) await working.takeTurn({ stepsDone: findings.length, steps: findings.length, lines });
      const played = kata.execution && (await playOpening(kata, kata.execution, working.judge));
      if (played) lines.push(played.line);
      const opening = played?.example ? JSON.stringify(played.example) : null;
      if (played?.line.mark !== 'bad')
        return (transaction) => accept(transaction, task.kata, { files, pictures, opening }, lines, findings);
    } catch (error) {
      if (!(error instanceof FolderError)) throw error;
      lines.push(...error.problems.map(problemLine));
    }
    return () => ({ outcome: 'unfit', lines });
  };

function judgeablePart(whole: WholeKata, { languages }: Working, lines: ReportLine[]): WholeKata {
  const { kata, left } = withoutGo(whole);
  if (left.length === 0 || languages().includes('go')) return whole;
  const why = 'The judge that took this check has no Go.';
  if (kata.solutions.length === 0) throw new FolderError(`${why} Add a solution in another language.`);
  lines.push(uncheckedLine(left, why));
  return kata;
}

/** Adds its findings to `lines` as they come. */
async function judgePrograms(
  kata: WholeKata,
  { judge, takeTurn, cpuMsMax }: Working & { cpuMsMax: number },
  lines: ReportLine[],
): Promise<Report> {
  const ofKata = judge.on(judgedForAuthor(kata));
  const steps = programsOf(kata).length;
  let stepsDone = 0;
  let usedMs = 0;
  let countingMs = 0;

  const grade: Grading['grade'] = async (request, onSuiteReport) => {
    if (usedMs > cpuMsMax)
      throw new FolderError(
        `The check has used its ${cpuMsMax / minuteMs} minutes of CPU time. Keep fewer solutions and mutants, or make them faster.`,
      );
    await takeTurn({ stepsDone, steps, lines });
    const { result, cpuMs } = await billed(() => ofKata.grade(request, undefined, onSuiteReport));
    usedMs += cpuMs;
    if (result.kind === 'internal-error' && !result.kataError) throw new Error(`the judge failed with ${result.id}`);
    return { result, cpuMs };
  };

  // It stays outside the budget, so that measuring a kata never makes it unfit.
  const measureMemory: Grading['measureMemory'] = async (request) => {
    await takeTurn({ stepsDone, steps, lines });
    return ofKata.measureMemory(request);
  };

  // For the same reason it has a budget of its own, after which the mutants go without a count.
  const countHits: Grading['countHits'] = async (request, hitsMax) => {
    if (countingMs > cpuMsMax / 4) return undefined;
    await takeTurn({ stepsDone, steps, lines });
    const { result, cpuMs } = await billed(() => ofKata.countHits(request, hitsMax));
    countingMs += cpuMs;
    return result;
  };

  lines.push(...(await typeNotes(kata, ofKata)));
  const report = await checkKata(
    kata,
    { grade, measureMemory, countHits },
    {
      seeds: usualSeeds,
      onFinding(finding) {
        stepsDone += 1;
        lines.push(findingLine(finding));
      },
    },
  );
  lines.push(...closingNotes(report));
  return report;
}

const newContract = noteLine(
  'This version changes what programs must do. Running clocks keep the earlier version, and earlier work keeps its points until you regrade its assignment.',
);

async function accept(
  transaction: Prisma.TransactionClient,
  kata: string,
  { opening, ...folder }: Pick<Version, 'files' | 'pictures' | 'opening'>,
  lines: readonly ReportLine[],
  findings: readonly Finding[],
): Promise<Ending> {
  const weakSpots = findings.flatMap((finding) => weakSpotIn(finding) ?? []);
  const added = await addVersion(transaction, kata, folder, weakSpots);
  if (added.kind === 'refused') return { outcome: 'unfit', lines: [...lines, problemLine(added.message)] };
  const solutionCosts = solutionCostsIn(
    findings.flatMap(({ role, verdicts }) => (role === 'solution' ? verdicts : [])),
  );
  await transaction.kataVersion.updateMany({ where: { kata, number: added.number }, data: { solutionCosts, opening } });
  return { outcome: 'fit', lines: added.changesContract ? [...lines, newContract] : lines };
}
