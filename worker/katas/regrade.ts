/** Judges an assignment's work for its regrade. It changes no verdict. */
import { hasSameCalls } from '#content/folder-files/contract.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { readDescription } from '#domain/kata/read-description.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { listApplied, versionIn } from '#domain/work/regrade/assignment/regrades.ts';
import {
  judgedAs,
  resultOf,
  storeResult,
  unjudgedResult,
  type NewResult,
} from '#domain/work/regrade/assignment/results.ts';
import { listLeft, readCode, type StoredCode } from '#domain/work/regrade/assignment/work.ts';
import type { AssignmentRegrade } from '#prisma/generated/client.ts';
import { judgeOfVersion } from './own-judge.ts';
import type { Concluding } from './task-store.ts';
import type { TaskContext, TaskWork } from './task-work.ts';

type Judging = Pick<TaskContext, 'database' | 'judge'>;

const judged: Concluding = () => ({ outcome: 'judged', lines: [] });

/** A large regrade takes hours, so it lets other tasks go first after each `sliceMs`. It then goes on where it stopped. */
export const regradeAssignment =
  (sliceMs = minuteMs): TaskWork =>
  async (task, working) => {
    const { database, languages, takeTurn } = working;
    const reader = unrestricted(database, 'regrade');
    const regrade = task.regradeId && (await database.assignmentRegrade.findUnique({ where: { id: task.regradeId } }));
    // An earlier release may have left a task that regrades a whole kata.
    if (!regrade) return judged;
    const left = await listLeft(reader, regrade);
    const steps = task.stepsDone + left.length;
    const suites = new Map<string, string>();
    const untilMs = performance.now() + sliceMs;
    for (const [index, submissionId] of left.entries()) {
      await takeTurn({ stepsDone: task.stepsDone + index, steps, lines: [] });
      if (index > 0 && performance.now() > untilMs) return 'unfinished';
      const code = await readCode(reader, submissionId);
      if (code === undefined) continue;
      const lacksLanguage = languageTraits[code.language].optional && !languages().includes(code.language);
      const result = lacksLanguage ? unjudgedResult('internal-error') : await resultFor(code, regrade, working, suites);
      await storeResult(reader, { regradeId: regrade.id, submissionId }, result);
    }
    return judged;
  };

/**
 * Treats a new submission on an own kata like those that a regrade has judged. It needs another judgement only if its
 * attempt kept an earlier version, or if it may have failed for an excluded rule. It does nothing twice.
 */
export async function judgeAlike(
  submissionId: string,
  kata: string,
  verdict: Verdict,
  judging: Judging,
): Promise<void> {
  if (verdict.kind === 'internal-error') return;
  const reader = unrestricted(judging.database, 'regrade');
  for (const regrade of await listApplied(reader, kata)) {
    const isOlder = verdict.version! < versionIn(regrade, kata)!;
    if (!isOlder && !mayChangeWithout(excludedIn(regrade, kata), verdict)) continue;
    const [id] = await listLeft(reader, regrade, submissionId);
    const code = id && (await readCode(reader, id));
    if (!code) continue;
    const result = await resultFor({ ...code, verdict }, regrade, judging);
    await storeResult(reader, { regradeId: regrade.id, submissionId }, result, judgedAs(kata, verdict));
  }
}

const excludedIn = (regrade: AssignmentRegrade, kata: string): string[] =>
  kata === regrade.kata ? regrade.excluded : [];

const mayChangeWithout = (excluded: readonly string[], { kind }: Verdict): boolean =>
  excluded.length > 0 && kind !== 'passed' && kind !== 'rejected';

/** `suites` keeps today's hashes. With it, a verdict that today's suite gave stands, because it would come out the same. */
async function resultFor(
  { verdict, contract, ...request }: StoredCode,
  regrade: AssignmentRegrade,
  judging: Judging,
  suites?: Map<string, string>,
): Promise<NewResult> {
  const { kata, part, language } = request;
  const excluded = excludedIn(regrade, kata);
  // A later version has judged later work, and its learner has acted on that verdict.
  const version = isOwnKata(kata) ? Math.max(versionIn(regrade, kata) ?? contract!, verdict?.version ?? 0) : undefined;
  if (version !== undefined) {
    const [written, next] = await Promise.all(
      [contract ?? version, version].map((number) => readDescription(judging.database, kata, number)),
    );
    if (!written || !next) return unjudgedResult('internal-error');
    if (!hasSameCalls(written, next)) return unjudgedResult('other-operations');
  }

  const judge = version === undefined ? judging.judge : await judgeOfVersion(kata, version, judging, excluded);
  if (suites && verdict && isRepeatable(verdict) && !mayChangeWithout(excluded, verdict)) {
    const key = JSON.stringify([kata, version, part, language]);
    if (!suites.has(key)) suites.set(key, (await judge.grade({ ...request, source: '' })).suite);
    if (verdict.suite === suites.get(key)) return resultOf(kata, { ...verdict, version });
  }
  return resultOf(kata, await judge.grade(request));
}

/** The other two kinds depend on the machine. */
const isRepeatable = ({ kind }: Verdict): boolean => kind !== 'internal-error' && kind !== 'exhausted';
