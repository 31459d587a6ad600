/**
 * `npm run bench:verdicts`: measures how well verdicts guide a learner who has several mistakes. It plants two or three
 * mutants' bugs in one solution, and undoes them in the order of the verdicts.
 *
 *     npm run --silent bench:verdicts -- [--kata SLUG] [--count N] [--seed N] [--against COMMIT] [--json]
 *
 * `--count` is per kata, and `--seed` chooses the programs. As on a site, each edit gets other seeded schedules.
 */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { combined, type Mutant } from '#content/testing/mutants.ts';
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { createJudge, type Judge } from '#grader/judge.ts';
import { checkOut } from './judge/check-out.ts';
import { type MeasuredKata, measuredKatas } from './judge/katas.ts';
import { withProcessorTime } from './judge/processor-time.ts';
import { readSweep, type Sweep } from './judge/sweep.ts';
import { combinationsOf } from './verdicts/combinations.ts';
import { type JudgeBugs, mend, type MendingStep } from './verdicts/mending.ts';
import { type KataReport, reportText } from './verdicts/report.ts';

const usage = 'usage: npm run bench:verdicts -- [--kata SLUG] [--count N] [--seed N] [--against COMMIT] [--json]';

async function reportOf(kata: MeasuredKata, sweep: Sweep, judge: Judge, earlier?: Judge): Promise<KataReport> {
  const verdicts = new Map<string, Verdict>();
  const cpuMs = { now: 0, earlier: 0 };

  /** The judges take turns, so that a busy machine slows both alike. */
  async function timed(request: Parameters<Judge['grade']>[0]): Promise<Verdict> {
    if (!earlier) return judge.grade(request);
    const { result, processorMs } = await withProcessorTime(() => judge.grade(request));
    if (result.kind === 'passed') return result;
    const before = await withProcessorTime(() => earlier.grade({ ...request, seed: result.seed }));
    if (processorMs === undefined || before.processorMs === undefined) return result;
    cpuMs.now += processorMs;
    cpuMs.earlier += before.processorMs;
    return result;
  }

  const judgeFor =
    ({ language, solution }: Mutant): JudgeBugs =>
    async (bugs, again) => {
      const request = { kata: kata.slug, language, source: combined(bugs) ?? solution };
      if (again) return judge.grade({ ...request, ...again });
      if (!verdicts.has(request.source)) verdicts.set(request.source, await timed(request));
      return verdicts.get(request.source)!;
    };

  console.error(`Mending ${sweep.count} programs for ${kata.slug} …`);
  const programs: MendingStep[][] = [];
  for (const bugs of combinationsOf(kata.mutants, sweep.seed)) {
    const steps = await mend(judgeFor(bugs[0]!), bugs);
    // Two bugs may cancel out, or declare one name twice.
    if (steps.length > 0) programs.push(steps);
    if (programs.length === sweep.count) break;
  }
  return { kata: kata.slug, programs, ...(earlier && { cpuMs }) };
}

await runCommand(async () => {
  const sweep = readSweep(await measuredKatas(), { usage, count: 30, compares: true });
  const commit = sweep.against === undefined ? undefined : await checkOut(sweep.against);
  if (sweep.against !== undefined && !commit) throw new OperatorError(`"${sweep.against}" is no commit with a judge.`);
  const judge = createJudge({ katas: suiteFiles(), children: 1, log: console.error });
  const earlier = commit?.createJudge({ children: 1, log: console.error });
  try {
    if (earlier) await Promise.all([judge.warm(), earlier.warm()]);
    const reports: KataReport[] = [];
    for (const kata of sweep.katas)
      reports.push(await reportOf(kata, sweep, judge, commit?.judges(kata.slug) ? earlier : undefined));
    console.log(sweep.json ? JSON.stringify(reports) : reports.map(reportText).join('\n\n'));
  } finally {
    await Promise.all([judge.close(), earlier?.close()]);
  }
});
