/** A whole regrade, from today's suites to the report of who gains what. */
import { setTimeout as pause } from 'node:timers/promises';
import { findKata } from '#content/catalogue.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { languageTraits } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted, type Unrestricted } from '#domain/work/access/reader.ts';
import { someoneWaits } from '#domain/work/queue/line.ts';
import type { Gain } from '#domain/work/regrade/gain.ts';
import {
  hasSubmissions,
  judgeOnceMore,
  listLeft,
  listRejudged,
  type Scope,
  type TodaysSuite,
} from '#domain/work/regrade/stored-failures.ts';
import { pointEffects, readGraded, readWaiting } from '#domain/work/regrade/waiting.ts';
import { hasToolchain } from '#grader/engines.ts';
import type { Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Report } from './report.ts';

export interface Asked {
  database: PrismaClient;
  judge: Pick<Judge, 'grade'>;
  katas: readonly string[];
  /** Only submissions from this moment on. */
  since: Date | null;
  /** Stops after the current submission. Finished results are kept. */
  signal: AbortSignal;
  log(line: string): void;
}

/** How often to report progress. */
const tellMs = 10_000;
/** How often to check the queue while it holds learners' jobs. */
const lookMs = 500;

/** If the judge itself fails, nothing is recorded, and the next run tries again. */
const suiteHash = (verdict: Verdict): string | null => (verdict.kind === 'internal-error' ? null : verdict.suite);

/**
 * Judges the remaining failures one at a time, and only while no learner's job is waiting. Reports what `--apply` would
 * change, and changes no submission.
 */
export async function findGains(asked: Asked): Promise<Report> {
  const { database, judge, since, signal, log } = asked;
  const regrade = unrestricted(database, 'regrade');
  const scope = { suites: await findTodaysSuites(regrade, asked), since };
  const left = await listLeft(regrade, scope);
  const unjudged: string[] = [];
  let judged = 0;
  const tell = (): void => log(`Judged ${judged} of ${left.length}. Learners’ new work takes priority.`);
  const telling = setInterval(tell, tellMs);
  try {
    for (const failure of left) {
      while (!signal.aborted && (await someoneWaits(regrade))) await pause(lookMs);
      if (signal.aborted) break;
      const verdict = await judgeOnceMore(regrade, failure, { judge, mark: suiteHash });
      if (verdict) judged += 1;
      if (verdict?.kind === 'internal-error') unjudged.push(failure.id);
    }
  } finally {
    clearInterval(telling);
  }
  return { judged, left: signal.aborted ? left.length - judged : 0, unjudged, ...(await readGains(regrade, scope)) };
}

async function findTodaysSuites(regrade: Unrestricted, { judge, katas, log }: Asked): Promise<TodaysSuite[]> {
  const suites: TodaysSuite[] = [];
  for (const kata of katas) {
    const { languages = [], fromMemory } = findKata(kata) ?? {};
    const part = fromMemory?.part ?? null;
    for (const language of languages) {
      const skipping = `Skipping ${kata} in ${languageTraits[language].name}`;
      if (!hasToolchain(language, suiteFiles())) {
        const isUsed = await hasSubmissions(regrade, kata, language);
        if (isUsed) log(`${skipping}: this machine lacks that language. Regrade again on a worker that has it.`);
        continue;
      }
      const suite = suiteHash(await judge.grade({ kata, language, source: '' }));
      const ofPart = part === null ? suite : suiteHash(await judge.grade({ kata, part, language, source: '' }));
      if (suite === null || ofPart === null) log(`${skipping}: the judge hit an internal error.`);
      else
        suites.push(
          { kata, language, fromMemory: false, part: null, suite },
          { kata, language, fromMemory: true, part, suite: ofPart },
        );
    }
  }
  return suites;
}

async function readGains(regrade: Unrestricted, scope: Scope): Promise<Omit<Report, 'judged' | 'left' | 'unjudged'>> {
  const rejudged = await listRejudged(regrade, scope);
  const ids = rejudged.map(({ id }) => id);
  const waiting = await readWaiting(regrade, ids);
  const idsWith = (wanted: Gain): string[] =>
    waiting.filter(({ gain }) => gain === wanted).map(({ submission }) => submission.id);
  const passing = new Set(idsWith('pass'));
  return {
    gains: rejudged.filter(({ id }) => passing.has(id)),
    settled: idsWith('settled'),
    staged: idsWith('stages'),
    points: pointEffects(await readGraded(regrade, waiting), waiting),
  };
}
