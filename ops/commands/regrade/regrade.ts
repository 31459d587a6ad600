/** A whole regrade, from today's suites to the report of who gains what. */
import { stripVTControlCharacters } from 'node:util';
import { setTimeout as pause } from 'node:timers/promises';
import { findKata } from '#content/catalogue.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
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
  type StoredFailure,
  type TodaysSuite,
  type Worth,
} from '#domain/work/regrade/stored-failures.ts';
import { pointEffects, readGraded, readWaiting, type PointEffect } from '#domain/work/regrade/waiting.ts';
import { hasToolchain } from '#grader/engines.ts';
import type { Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';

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

/** What `npm run regrade` tells the operator. */
export interface Report {
  /** Submissions judged in this run. */
  judged: number;
  /** Still to be judged, if it was stopped. */
  left: number;
  /** Ids of the submissions on which the judge itself failed. */
  unjudged: readonly string[];
  /** The submissions that now pass, by learner. */
  gains: readonly StoredFailure[];
  /** Ids of the submissions that had an internal error, and now get a verdict other than a pass. */
  settled: readonly string[];
  /** Ids of the submissions that still fail, but get stages that their verdict lacked or did not hold. */
  staged: readonly string[];
  /** What all three do to grades, by cohort and learner. */
  points: readonly PointEffect[];
}

/** The ids of the submissions that `--apply` changes. */
export const changedBy = ({ gains, settled, staged }: Report): string[] => [
  ...gains.map(({ id }) => id),
  ...settled,
  ...staged,
];

const worthWords: Record<Worth, string> = {
  counts: 'timed, within the time limit',
  'is-kept': 'practice or overtime: counts only in homework without a clock',
  'is-earlier': 'earlier than this attempt’s existing pass',
};

export function reportText(report: Report): string {
  const { judged, left, unjudged, gains, settled, staged, points } = report;
  const cohorts = [...Map.groupBy(points, ({ cohort }) => cohort.id).values()];
  const learners = [...Map.groupBy(gains, ({ email }) => email).values()];
  return [
    ...learners.flatMap((own) => [
      personText(own[0]!),
      ...own.flatMap(({ kata, part, at, outcome, said, worth }) => [
        `  ${kata}, submitted on ${at.toISOString().slice(0, 16).replace('T', ' at ')} UTC`,
        `    was   ${outcome}${said ? `: ${shown(said)}` : ''}`,
        `    now   passed${part === null ? '' : ` ${partOnly(part)}`} (${worthWords[worth]})`,
      ]),
      '',
    ]),
    ...cohorts.flatMap((own) => [`Points in ${shown(own[0]!.cohort.name)}`, ...own.map(effectText), '']),
    `Rejudged ${counted(judged, 'submission')}. ${gains.length === 0 ? 'No new passes.' : `${countedPasses(gains.length)} for ${counted(learners.length, 'learner')}.`}`,
    ...(settled.length > 0 ? [`${counted(settled.length, 'submission')} with an internal error did not pass.`] : []),
    ...(staged.length > 0 ? [`New stages for ${counted(staged.length, 'submission')} that did not pass.`] : []),
    ...(changedBy(report).length > 0 ? [pointsSummary(points)] : []),
    ...(unjudged.length > 0
      ? [
          `The judge hit an internal error on ${counted(unjudged.length, 'submission')}, which the next run will retry: ${unjudged.join(', ')}`,
        ]
      : []),
    ...(left > 0 ? [`Stopped with ${counted(left, 'submission')} left. Run the command again to continue.`] : []),
  ].join('\n');
}

/** The figures come first, so that a name cannot pass for them. */
function effectText({ learner, assignment, outOf, from, to, adjusted, earned }: PointEffect): string {
  const change = adjusted
    ? `stays at the adjusted ${to} of ${outOf} (the work goes from ${earned.from} to ${earned.to})`
    : `from ${from} to ${to} of ${outOf}`;
  return `  ${assignment}, ${change}: ${personText(learner)}`;
}

function pointsSummary(points: readonly PointEffect[]): string {
  const { size } = new Set(points.filter(({ adjusted }) => !adjusted).map(({ learner }) => learner.id));
  return size === 0 ? 'Nobody’s points change.' : `More points for ${counted(size, 'learner')}.`;
}

const personText = ({ name, email }: { name: string; email: string }): string => `${shown(name)} <${shown(email)}>`;

export const countedPasses = (count: number): string =>
  `${count.toLocaleString('en-GB')} ${count === 1 ? 'pass' : 'passes'}`;

/** Names and errors are untrusted, so print them on one line without escape sequences. */
const shown = (text: string): string => {
  const line = stripVTControlCharacters(text)
    .replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ')
    .trim();
  return line.length > 200 ? `${line.slice(0, 200)}…` : line;
};
