/**
 * When a learner had submitted everything that a kata asks for. Only the times of submissions enter, so a slow review
 * makes nobody late: a returned text keeps the date of its first version. Pure.
 */
import { arrivedInTime } from '../../contract/attempt.ts';
import { argumentLeastWords } from '../prose/argument.ts';
import { analysesOf, attemptsOf, isWhole } from '../standing/evidence.ts';
import type { KataRequirement } from '../standing/requirement.ts';
import type { StandingRecord, WritingRecord } from '../standing/standing-record.ts';
import type { AttemptEvidence } from '../standing/standing.ts';

export type HandedIn =
  /** `unaccepted`: all is submitted, but a text awaits review or was returned. `atMs` is in ms since 1970. */
  { kind: 'met' | 'unaccepted'; atMs: number } | { kind: 'open' };

type Records = readonly StandingRecord[];

/** These functions take `Infinity` to mean "not yet", so that `Math.min` and `Math.max` combine moments. */
const never = Infinity;

function handedIn(metMs: number, submittedMs: number = never): HandedIn {
  if (metMs < never) return { kind: 'met', atMs: metMs };
  return submittedMs < never ? { kind: 'unaccepted', atMs: submittedMs } : { kind: 'open' };
}

/** Mirrors `progressTowards` in standing/demands.ts, which says whether a demand is met but not since when. */
export function workOf(records: Records, kata: string, demand: KataRequirement['demand']): HandedIn {
  if (demand === 'two-analyses') return twoAnalyses(records, kata);
  const passes = attemptsOf(records, kata).filter(({ counting }) => counting.kind === 'counts');
  const wholeMs = Math.min(...passes.filter(isWhole).map(passedMs));
  switch (demand) {
    case 'pass':
      return handedIn(wholeMs);
    case 'two-passes-one-from-memory': {
      const rememberedMs = Math.min(...passes.filter(({ attempt }) => attempt.mode === 'from-memory').map(passedMs));
      return handedIn(Math.max(wholeMs, rememberedMs, second(passes.map(passedMs))));
    }
    case 'pass-with-argument':
      return handedIn(Math.min(...passes.map((pass) => Math.max(passedMs(pass), arguedMs(records, pass)))));
  }
}

export function sentenceOf(records: Records, kata: string): HandedIn {
  const versions = textsOf(records, 'explanation').filter((text) => text.kata === kata);
  return handedIn(versions.some(isAccepted) ? firstMs(versions) : never, firstMs(versions));
}

function twoAnalyses(records: Records, kata: string): HandedIn {
  const texts = textsOf(records, 'analysis');
  const inTime = analysesOf(records, kata)
    .filter(
      ({ counting }) => counting.kind !== 'does-not-count' || ['returned', 'same-incident'].includes(counting.why),
    )
    .map(({ attempt, incident }) =>
      texts.filter((text) => text.attempt?.id === attempt.id && text.incident === incident),
    );
  const secondIncidentMs = (analyses: readonly WritingRecord[][]): number =>
    second([...Map.groupBy(analyses.flat(), ({ incident }) => incident).values()].map(firstMs));
  return handedIn(secondIncidentMs(inTime.filter((versions) => versions.some(isAccepted))), secondIncidentMs(inTime));
}

const arguedMs = (records: Records, { attempt }: AttemptEvidence): number =>
  earliestMs(
    records.filter(
      (one) =>
        one.kind === 'argument' &&
        one.attempt?.id === attempt.id &&
        one.words >= argumentLeastWords &&
        arrivedInTime(attempt.deadlineAt, one.at),
    ),
  );

const textsOf = (records: Records, kind: WritingRecord['kind']): WritingRecord[] =>
  records.filter((record): record is WritingRecord => record.kind === kind);

const isAccepted = ({ review }: WritingRecord): boolean => review.kind === 'accepted';
const passedMs = ({ submission }: AttemptEvidence): number => submission.at.getTime();
const earliestMs = (records: Records): number => Math.min(...records.map(({ at }) => at.getTime()));
const firstMs = (versions: readonly WritingRecord[]): number =>
  earliestMs(versions.filter(({ review }) => review.kind !== 'incomplete'));
const second = (momentsMs: readonly number[]): number => momentsMs.toSorted((one, other) => one - other)[1] ?? never;
