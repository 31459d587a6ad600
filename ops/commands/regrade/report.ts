/** What `npm run regrade` tells the operator. Pure. */
import { stripVTControlCharacters } from 'node:util';
import { partOnly } from '#content/words/verdict-titles.ts';
import { counted } from '#contract/text/counted.ts';
import type { StoredFailure, Worth } from '#domain/work/regrade/stored-failures.ts';
import type { PointEffect } from '#domain/work/regrade/waiting.ts';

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
  'is-kept': 'practice or overtime: recorded, but does not count',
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
    `Rejudged ${counted(judged, 'submission')}. ${gains.length === 0 ? 'No new passes.' : `${passesOf(gains.length)} for ${counted(learners.length, 'learner')}.`}`,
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

export const passesOf = (count: number): string =>
  `${count.toLocaleString('en-GB')} ${count === 1 ? 'pass' : 'passes'}`;

/** Names and errors are untrusted, so print them on one line without escape sequences. */
const shown = (text: string): string => {
  const line = stripVTControlCharacters(text)
    .replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ')
    .trim();
  return line.length > 200 ? `${line.slice(0, 200)}…` : line;
};
