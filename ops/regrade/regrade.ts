/** The whole of a regrade, from the suites of today to those who gain a pass by them. */
import type { Judge } from '../../grader/judge.ts';
import type { PrismaClient } from '../../prisma/generated/client.ts';
import { judgeAgain, suiteOfToday } from './judge-again.ts';
import type { Report } from './report.ts';
import { listGains, listLeft } from './stored-failures.ts';

export interface Asked {
  database: PrismaClient;
  judge: Pick<Judge, 'grade'>;
  katas: readonly string[];
  /** Only what was handed in at this moment or later. */
  since: Date | null;
  signal: AbortSignal;
  log(line: string): void;
}

/** How often it says how far it is. */
const tellMs = 10_000;

/** Judges what is left, and says who passes today and does not have the pass yet. Changes no submission. */
export async function findGains({ database, judge, katas, since, signal, log }: Asked): Promise<Report> {
  const suites = new Map<string, string>();
  for (const kata of katas) {
    const suite = await suiteOfToday(judge, kata);
    if (suite === null) log(`Skipping ${kata}: the judge hit an internal error.`);
    else suites.set(kata, suite);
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
  return { judged, left: left.length - judged, unjudged, gains: await listGains(database, { suites, since }) };
}
