/**
 * An attempt usually ends in the middle of a line. If that broke its last draft, this submits earlier code:
 *
 * - the last that the learner ran;
 * - the latest that compiles;
 * - after a crash, the latest that does not crash either, because half a name compiles too.
 *
 * Only a rejected draft passes its fallback on, to the code that compiles. So a language gets at most five submissions.
 */
import { isBroken, isKnownBroken, type Version } from '#content/attempt/code-left.ts';
import type { RunRequest } from '#contract/judge/request.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { selectDueFallback, submitFallback } from '#domain/work/judging/fallback.ts';
import { billed, type Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';

/** A search stops after this much CPU time, or after this many versions that crash: that is no half-written line. */
const searchCpuMs = 30_000;
const crashesMax = 10;

interface Judged {
  id: string;
  request: RunRequest;
  verdict: Verdict;
}

type Trying = Pick<Judge, 'grade' | 'run'>;

/**
 * Does nothing unless the submission is broken and due for a fallback, and nothing twice. Resolves to the milliseconds
 * of CPU time that it used.
 */
export async function fallBack(
  judged: Judged,
  { database, judge }: { database: PrismaClient; judge: Trying },
): Promise<number> {
  const { id, request, verdict } = judged;
  if (!isBroken(verdict)) return 0;
  const due = await selectDueFallback(unrestricted(database, 'worker'), id, request.language);
  if (due === null) return 0;
  const { found, usedMs } = await searchBack(due.versions, judged, judge);
  const passedOn = verdict.kind === 'rejected' ? { fallbackAt: due.sender.at } : {};
  const wanted = found.map((source) => ({ source, ...passedOn }));
  if (due.lastRun) wanted.push({ source: due.lastRun.source });
  await whenFree(() =>
    database.$transaction((transaction) => givingWay(transaction, () => submitFallback(transaction, due, wanted))),
  );
  return usedMs;
}

async function searchBack(
  versions: readonly Version[],
  { request, verdict }: Judged,
  judge: Trying,
): Promise<{ found: string[]; usedMs: number }> {
  // A run is enough to see whether code compiles, but only a verdict reaches every line that may crash.
  const trial = verdict.kind === 'rejected' ? 'run' : 'grade';
  const earlier = versions.slice(versions.findIndex(({ source }) => source === request.source) + 1);
  const tried = new Set([request.source]);
  const crashing: string[] = [];
  let usedMs = 0;
  for (const version of earlier) {
    const { source, submission } = version;
    if (usedMs > searchCpuMs || crashing.length === crashesMax) break;
    if (tried.has(source) || isKnownBroken(version)) continue;
    tried.add(source);
    const { result, cpuMs } = await billed(async () => submission?.result ?? judge[trial]({ ...request, source }));
    usedMs += cpuMs;
    if (result.kind === 'rejected') continue;
    // After an internal error, the version is submitted too, so that the queue tries it again.
    if (trial === 'run' || !isBroken(result)) return { found: [...crashing.slice(0, 1), source], usedMs };
    crashing.push(source);
  }
  return { found: crashing.slice(0, 1), usedMs };
}
