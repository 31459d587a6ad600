/** Computes the standing and current activity of many learners from their rows alone. */
import { variants } from '../../../content/catalogue.ts';
import { forCohort } from '../../../content/standing/cohort-count.ts';
import { passesThatCount } from '../../../content/standing/evidence.ts';
import { requirementsOf } from '../../../content/standing/standard.ts';
import type { AttemptRecord, ReviewState, StandingRecord } from '../../../content/standing/standing-record.ts';
import type { AttemptEvidence, RequirementStanding } from '../../../content/standing/standing.ts';
import type { TryInLanguage } from '../../../content/trouble/rule-language.ts';
import { isSetAside, type KataWork, type LearnerWork, type OpenAttempt } from '../../../content/trouble/stuck.ts';
import { isAtWork, usedMs } from '../../../records/attempt/state.ts';
import { now } from '../../../records/clock.ts';
import { readAnswered, readNewest, readPasses, readTries, readWritings, triesOf } from './learner-rows.ts';
import type { NewestRow, PassRow, TriesRow, WritingRow } from './learner-rows.ts';

interface KataFacts extends KataWork {
  tries: readonly TryInLanguage[];
}

export interface LearnerFacts extends LearnerWork {
  katas: readonly KataFacts[];
  /** Their passes with a clock and their texts, as a cohort counts them. */
  records: readonly StandingRecord[];
  /** The standard's requirements in order, as a cohort counts them. Their evidence omits work that does not count. */
  requirements: readonly RequirementStanding[];
  /** By slug, for every variant: the passes that count, fastest first. */
  variants: ReadonlyMap<string, readonly AttemptEvidence[]>;
  /** How many texts they submitted, by kind. */
  texts: Readonly<Record<WritingRow['kind'], number>>;
}

/** Returns one entry per account id in `ids`. The caller must have checked the policy. */
export async function listLearnerFacts(ids: readonly string[]): Promise<Map<string, LearnerFacts>> {
  const [tries, passes, writings, newest, answered] = await Promise.all([
    readTries(ids).then(byAccount),
    readPasses(ids).then(byAccount),
    readWritings(ids).then(byAccount),
    readNewest(ids).then(byAccount),
    readAnswered(ids).then(byAccount),
  ]);
  const at = now();
  const rowsOf = (id: string): Rows => ({
    tries: tries.get(id) ?? [],
    passes: passes.get(id) ?? [],
    writings: writings.get(id) ?? [],
    newest: newest.get(id) ?? [],
    answeredAt: answered.get(id)?.[0]?.at ?? null,
  });
  return new Map(ids.map((id) => [id, factsOf(rowsOf(id), at)]));
}

const byAccount = <Row extends { accountId: string }>(rows: readonly Row[]): Map<string, Row[]> =>
  Map.groupBy(rows, ({ accountId }) => accountId);

interface Rows {
  tries: readonly TriesRow[];
  passes: readonly PassRow[];
  writings: readonly WritingRow[];
  newest: readonly NewestRow[];
  answeredAt: Date | null;
}

function factsOf({ tries, passes, writings, newest, answeredAt }: Rows, at: Date): LearnerFacts {
  const passed = passes.map(passRecord);
  const records = [...passed, ...forCohort(writings.map(writingRecord))];
  const requirements = requirementsOf(records);
  const isDone = ({ kata, triedAt }: TriesRow): boolean => {
    const own = requirements.find(({ requirement }) => requirement.katas.length === 1 && requirement.katas[0] === kata);
    return own ? !isLeft(own) : passesThatCount(passed, kata).length > 0 || isSetAside(triedAt, at);
  };
  const texts = { analysis: 0, argument: 0, explanation: 0 };
  for (const { kind } of writings) texts[kind] += 1;
  const moments = [
    answeredAt,
    ...tries.map(({ triedAt }) => triedAt),
    ...writings.map((writing) => writing.at),
    ...newest.flatMap(({ startedAt, savedAt }) => [startedAt, savedAt]),
  ].filter((moment) => moment !== null);
  return {
    records,
    requirements,
    variants: new Map(variants.map(({ slug }) => [slug, passesThatCount(passed, slug)])),
    texts,
    left: requirements.some(isLeft),
    katas: tries.map((row) => kataWork(row, isDone(row))),
    open: newest.filter((row) => isAtWork(row, row.savedAt, at)).map((row) => openAttempt(row, tries)),
    seenAt: moments.reduce<Date | null>((last, one) => (last === null || one > last ? one : last), null),
  };
}

/** Whether the learner still has work to do for it, rather than just waiting for a review. */
const isLeft = ({ state, have, need, evidence }: RequirementStanding): boolean =>
  state !== 'met' && have + evidence.filter(({ counting }) => counting.kind === 'waits').length < need;

function kataWork({ kata, tries, triedAt, passedAt }: TriesRow, done: boolean): KataFacts {
  return { kata, triedAt, passedAt, done, tries: triesOf({ tries }) };
}

function openAttempt({ kata, startedAt, deadlineAt, savedAt }: NewestRow, tries: readonly TriesRow[]): OpenAttempt {
  const tried = tries.find((row) => row.kata === kata)?.triedAt ?? null;
  const workedAt = savedAt === null || (tried !== null && tried > savedAt) ? tried : savedAt;
  return { kata, startedAt, deadlineAt, workedAt: workedAt !== null && workedAt >= startedAt ? workedAt : null };
}

type AttemptColumns = Omit<AttemptRecord, 'id' | 'kata'> & { attemptId: string; kata: string };

function attemptRecord(row: AttemptColumns): AttemptRecord {
  const { attemptId: id, kata, incident, mode, number, startedAt, deadlineAt, endedAt, end } = row;
  return { id, kata, incident, mode, number, startedAt, deadlineAt, endedAt, end };
}

/** Fills in only what a requirement needs from a pass. The verdict's other fields are not read and stay empty. */
function passRecord(row: PassRow): StandingRecord {
  const { id, kata, at, language, pastedPercent, part } = row;
  const unread = { headline: null, schedules: 0, suite: '', traceHash: '', bonus: [] };
  const attempt = attemptRecord(row);
  const timing = { at, attempt, usedMs: usedMs(attempt, at) };
  return { kind: 'submission', id, kata, language, pastedPercent, part, outcome: 'passed', ...timing, ...unread };
}

function writingRecord(row: WritingRow): StandingRecord {
  const { kind, id, kata, incident, at, words } = row;
  const attempt = row.attemptId === null ? null : attemptRecord(row);
  const timing = { at, attempt, usedMs: attempt && usedMs(attempt, at) };
  return { kind, id, kata, incident, words, ...timing, sentence: null, review: reviewOf(row) };
}

/** A cohort's count depends only on the latest review. The instructor's name is not read and stays empty. */
function reviewOf({ complete, outcome, selfAssessed, reviewedAt }: WritingRow): ReviewState {
  if (!complete) return { kind: 'incomplete' };
  if (outcome === null || reviewedAt === null) return { kind: 'waiting', for: 'instructor' };
  return { kind: outcome, at: reviewedAt, by: selfAssessed ? { kind: 'writer' } : { kind: 'instructor', name: '' } };
}
