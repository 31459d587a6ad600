/** A whole regrade, from today's suites to the report of who gains what. */
import { findKata } from '#content/catalogue.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { hasToolchain } from '#grader/engines.ts';
import type { Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Gain } from '#domain/regrade/gain.ts';
import { judgeAgain, suiteOfToday } from './judge-again.ts';
import { pointEffects, readGraded } from '#domain/regrade/point-effects.ts';
import type { Report } from './report.ts';
import { listLeft, listRejudged, type Scope, type TodaysSuite } from './stored-failures.ts';
import { readWaiting } from '#domain/regrade/waiting.ts';

export interface Asked {
  database: PrismaClient;
  judge: Pick<Judge, 'grade'>;
  katas: readonly string[];
  /** Only submissions from this moment on. */
  since: Date | null;
  signal: AbortSignal;
  log(line: string): void;
}

/** How often to report progress. */
const tellMs = 10_000;

/** Judges the remaining failures, and reports what `--apply` would change. Changes no submission. */
export async function findGains({ database, judge, katas, since, signal, log }: Asked): Promise<Report> {
  const suites: TodaysSuite[] = [];
  for (const kata of katas) {
    const { languages = [], fromMemory } = findKata(kata) ?? {};
    const part = fromMemory?.part ?? null;
    for (const language of languages) {
      const skipping = `Skipping ${kata} in ${languageTraits[language].name}`;
      if (!hasToolchain(language, suiteFiles())) {
        const isUsed = await database.submission.findFirst({ where: { kata, language }, select: { id: true } });
        if (isUsed) log(`${skipping}: this machine lacks that language. Regrade again on a worker that has it.`);
        continue;
      }
      const suite = await suiteOfToday(judge, { kata, language });
      const ofPart = part === null ? suite : await suiteOfToday(judge, { kata, part, language });
      if (suite === null || ofPart === null) log(`${skipping}: the judge hit an internal error.`);
      else
        suites.push(
          { kata, language, fromMemory: false, part: null, suite },
          { kata, language, fromMemory: true, part, suite: ofPart },
        );
    }
  }
  const left = await listLeft(database, { suites, since });
  const unjudged: string[] = [];
  let judged = 0;
  const telling = setInterval(
    () => log(`Judged ${judged} of ${left.length}. Learners’ new work takes priority.`),
    tellMs,
  );
  try {
    await judgeAgain(left, { database, judge, signal }, (id, outcome) => {
      judged += 1;
      if (outcome === 'internal-error') unjudged.push(id);
    });
  } finally {
    clearInterval(telling);
  }
  const found = await readGains(database, { suites, since });
  return { judged, left: signal.aborted ? left.length - judged : 0, unjudged, ...found };
}

async function readGains(database: PrismaClient, scope: Scope): Promise<Omit<Report, 'judged' | 'left' | 'unjudged'>> {
  const rejudged = await listRejudged(database, scope);
  const ids = rejudged.map(({ id }) => id);
  const waiting = await readWaiting(database, ids);
  const idsWith = (wanted: Gain): string[] =>
    waiting.filter(({ gain }) => gain === wanted).map(({ submission }) => submission.id);
  const passing = new Set(idsWith('pass'));
  return {
    gains: rejudged.filter(({ id }) => passing.has(id)),
    settled: idsWith('settled'),
    staged: idsWith('stages'),
    points: pointEffects(await readGraded(database, waiting), waiting),
  };
}
