/**
 * An attempt usually ends in the middle of a line. If that broke its last draft, this submits earlier code:
 *
 * - the last that the learner ran;
 * - the latest that compiles;
 * - after a crash, the latest that does not crash either, because half a name compiles too.
 *
 * Only a rejected draft passes its fallback on, to the code that compiles. So a language gets at most five submissions.
 */
import { isBroken, isKnownBroken, type Result, type Version } from '#content/attempt/code-left.ts';
import { closesAt } from '#contract/attempt/attempt.ts';
import type { RunRequest } from '#contract/judge/request.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';
import type { Unrestricted } from '../access/reader.ts';
import { readSavedCode, submitDraft } from '../attempt/code-left.ts';

/** A search stops after this much CPU time, or after this many versions that crash: that is no half-written line. */
const searchCpuMs = 30_000;
const crashesMax = 10;

interface Judged {
  id: string;
  request: RunRequest;
  verdict: Verdict;
}

/** Runs or grades other code in the submission's place. */
export type Trial = (kind: 'run' | 'grade', source: string) => Promise<{ result: Result; cpuMs: number }>;

/**
 * Does nothing unless the submission is broken and due for a fallback, and nothing twice. Resolves to the milliseconds
 * of CPU time that it used.
 */
export async function fallBack({ database }: Unrestricted, judged: Judged, trial: Trial): Promise<number> {
  const { id, request, verdict } = judged;
  if (!isBroken(verdict)) return 0;
  const isDue = { id, fallbackAt: { not: null } };
  const row = await database.submission.findFirst({
    where: isDue,
    select: { by: true, fallbackAt: true, attempt: true },
  });
  if (!row?.fallbackAt) return 0;
  const { attempt, fallbackAt: at } = row;
  const { language } = request;
  const upTo = closesAt(at)!;
  const { versions, lastRun } = await readSavedCode(database, attempt, { language, upTo });
  const { found, usedMs } = await searchBack(versions, judged, trial);
  const wanted = [
    ...found.map((source) => ({ language, source, fallbackAt: verdict.kind === 'rejected' ? at : undefined })),
    ...(lastRun ? [{ language, source: lastRun.source }] : []),
  ];

  const submit = async (transaction: Prisma.TransactionClient): Promise<void> => {
    await transaction.$executeRaw`select from "Attempt" where id = ${attempt.id}::uuid for update`;
    const { count } = await transaction.submission.updateMany({ where: isDue, data: { fallbackAt: null } });
    if (count === 0) return;
    const sender = { by: attempt.end === 'expired' ? 'deadline' : row.by, at } as const;
    for (const code of wanted) {
      const where = { attemptId: attempt.id, language, source: encodeText(code.source), createdAt: { lte: upTo } };
      if ((await transaction.submission.count({ where })) === 0) await submitDraft(transaction, attempt, code, sender);
    }
  };
  await whenFree(() => database.$transaction((transaction) => givingWay(transaction, () => submit(transaction))));
  return usedMs;
}

async function searchBack(
  versions: readonly Version[],
  { request, verdict }: Judged,
  trial: Trial,
): Promise<{ found: string[]; usedMs: number }> {
  // A run is enough to see whether code compiles, but only a verdict reaches every line that may crash.
  const kind = verdict.kind === 'rejected' ? 'run' : 'grade';
  const earlier = versions.slice(versions.findIndex(({ source }) => source === request.source) + 1);
  const tried = new Set([request.source]);
  const crashing: string[] = [];
  let usedMs = 0;
  for (const version of earlier) {
    const { source, submission } = version;
    if (usedMs > searchCpuMs || crashing.length === crashesMax) break;
    if (tried.has(source) || isKnownBroken(version)) continue;
    tried.add(source);
    const { result, cpuMs } = submission?.result ? { result: submission.result, cpuMs: 0 } : await trial(kind, source);
    usedMs += cpuMs;
    if (result.kind === 'rejected') continue;
    // After an internal error, the version is submitted too, so that the queue tries it again.
    if (kind === 'run' || !isBroken(result)) return { found: [...crashing.slice(0, 1), source], usedMs };
    crashing.push(source);
  }
  return { found: crashing.slice(0, 1), usedMs };
}
