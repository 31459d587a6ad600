/** What `npm run regrade` tells the operator. Pure. */
import { stripVTControlCharacters } from 'node:util';
import { partOnly } from '#content/words/verdict-titles.ts';
import { counted } from '#contract/text/counted.ts';
import type { StoredFailure, Worth } from './stored-failures.ts';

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
  settled?: readonly string[];
}

const worthWords: Record<Worth, string> = {
  counts: 'timed, within the time limit',
  'is-kept': 'practice or overtime: recorded, but does not count',
  'is-earlier': 'earlier than this attempt’s existing pass',
};

export function reportText({ judged, left, unjudged, gains, settled = [] }: Report): string {
  const learners = [...Map.groupBy(gains, ({ email }) => email).values()];
  return [
    ...learners.flatMap((own) => [
      `${shown(own[0]!.name)} <${shown(own[0]!.email)}>`,
      ...own.flatMap(({ kata, part, at, outcome, said, worth }) => [
        `  ${kata}, submitted on ${at.toISOString().slice(0, 16).replace('T', ' at ')} UTC`,
        `    was   ${outcome}${said ? `: ${shown(said)}` : ''}`,
        `    now   passed${part === null ? '' : ` ${partOnly(part)}`} (${worthWords[worth]})`,
      ]),
      '',
    ]),
    `Rejudged ${counted(judged, 'submission')}. ${gains.length === 0 ? 'No new passes.' : `${passesOf(gains.length)} for ${counted(learners.length, 'learner')}.`}`,
    ...(settled.length > 0 ? [`${counted(settled.length, 'submission')} with an internal error did not pass.`] : []),
    ...(unjudged.length > 0
      ? [
          `The judge hit an internal error on ${counted(unjudged.length, 'submission')}, which the next run will retry: ${unjudged.join(', ')}`,
        ]
      : []),
    ...(left > 0 ? [`Stopped with ${counted(left, 'submission')} left. Run the command again to continue.`] : []),
  ].join('\n');
}

export const passesOf = (count: number): string =>
  `${count.toLocaleString('en-GB')} ${count === 1 ? 'pass' : 'passes'}`;

/** Names and errors are untrusted, so print them on one line without escape sequences. */
const shown = (text: string): string => {
  const line = stripVTControlCharacters(text)
    .replace(/[\p{Cc}\p{Cf}\s]+/gu, ' ')
    .trim();
  return line.length > 200 ? `${line.slice(0, 200)}…` : line;
};
