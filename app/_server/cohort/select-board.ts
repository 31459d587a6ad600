/** Builds a cohort's dashboard from a fixed number of queries and then pure functions. */
import { isPasted } from '../../../content/attempt/arrival.ts';
import { isOwed } from '../../../content/standing/next-best-step.ts';
import { brokenRulesOf, medianOf } from '../../../content/trouble/broken-rules.ts';
import { findKata } from '../../../content/catalogue.ts';
import { isWhole } from '../../../content/standing/evidence.ts';
import { standard } from '../../../content/standing/standard.ts';
import type { RequirementStanding, WhyNot } from '../../../content/standing/standing.ts';
import { stuckOn } from '../../../content/trouble/stuck.ts';
import { stuckWords } from '../../../content/trouble/stuck-words.ts';
import type { Actor } from '../account/actor.ts';
import { listDues } from '../assignment/list-dues.ts';
import { now } from '../../../records/clock.ts';
import { listAtWork } from './at-work.ts';
import type { Board, BoardCell, BoardDue, BoardRow, BrokenRule, KataTimes } from './board.ts';
import { listLearnerFacts } from './learner-facts.ts';
import type { LearnerFacts } from './learner-facts.ts';
import { selectOptionalCohort } from './queries.ts';
import type { Member } from './queries.ts';

/**
 * Returns null unless the actor manages the cohort. Also null while it is archived, when nobody sees its learners'
 * work.
 */
export async function selectOptionalBoard(actor: Actor, cohortId: string): Promise<Board | null> {
  const cohort = await selectOptionalCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const learners = cohort.members.filter(({ role, removed }) => role === 'learner' && !removed);
  const [facts, open, dues] = await Promise.all([
    listLearnerFacts(learners.filter(({ shares }) => shares).map(({ id }) => id)),
    listAtWork(actor, cohortId),
    listDues(cohort),
  ]);
  return boardOf({ learners, facts, atWork: new Set(open.map(({ accountId }) => accountId)), dues }, now());
}

const byName = new Intl.Collator('en-GB', { sensitivity: 'base', numeric: true });

interface BoardSources {
  learners: readonly Member[];
  /** Only for learners who share their work. */
  facts: ReadonlyMap<string, LearnerFacts>;
  /** Account ids. */
  atWork: ReadonlySet<string>;
  /** By kata. */
  dues: ReadonlyMap<string, BoardDue>;
}

/** Assembles the board from rows that were already read. Pure: `at` decides what is late. */
export function boardOf({ learners, facts, atWork, dues: byKata }: BoardSources, at: Date): Board {
  const dues = standard.map(({ katas }) => (katas.length === 1 ? (byKata.get(katas[0]!) ?? null) : null));
  const rows = learners
    .map(({ id, name }): BoardRow => ({ id, name, atWork: atWork.has(id), work: workOf(facts.get(id), dues, at) }))
    .toSorted((one, other) => byName.compare(one.name, other.name));
  return { dues, rows, times: timesOf([...facts.values()]), rules: rulesOf([...facts.values()]) };
}

function workOf(facts: LearnerFacts | undefined, dues: Board['dues'], at: Date): BoardRow['work'] {
  if (facts === undefined) return null;
  const isLate = (one: RequirementStanding, column: number) =>
    (dues[column]?.atMs ?? Infinity) <= at.getTime() && isOwed(one);
  return {
    cells: facts.requirements.map((standing) => cellOf(standing, facts)),
    met: facts.requirements.filter(({ state }) => state === 'met').length,
    seenMs: facts.seenAt?.getTime() ?? null,
    stuck: stuckOn(facts, at).map(stuckWords),
    late: facts.requirements.flatMap((one, column) => (isLate(one, column) ? column : [])),
  };
}

function cellOf({ requirement, state, have, need, evidence }: RequirementStanding, facts: LearnerFacts): BoardCell {
  const [best] = evidence;
  const counts = best?.counting.kind === 'counts' && isWhole(best);
  const usedMs = best?.kind === 'attempt' ? best.submission.usedMs : best?.kind === 'analysis' ? best.usedMs : null;
  return {
    state,
    have,
    need,
    bestMs: counts ? usedMs : null,
    tries: triesOf(requirement, facts),
    pasted: counts && best.kind === 'attempt' && isPasted(best.submission.pastedPercent),
  };
}

function triesOf({ demand, katas }: RequirementStanding['requirement'], { katas: works, texts }: LearnerFacts): number {
  if (demand === 'explanations') return texts.explanation;
  if (demand === 'two-analyses') return texts.analysis;
  return works.find(({ kata }) => kata === katas[0])?.tries.length ?? 0;
}

/** Returns the times for each kata that has its own requirement. */
const timesOf = (learners: readonly LearnerFacts[]): KataTimes[] =>
  standard.flatMap(({ katas }, index) => {
    const kata = katas.length === 1 ? findKata(katas[0]!) : undefined;
    if (kata === undefined) return [];
    const timesMs = learners
      .flatMap(({ requirements }) => fastestMs(requirements[index]!) ?? [])
      .toSorted((one, other) => one - other);
    return [{ kata: kata.slug, limitMs: kata.limitMinutes * 60_000, timesMs, medianMs: medianOf(timesMs) }];
  });

/** A pass in time still sets a time if it only lacks the argument that the requirement also asks for. */
const lacksArgument: readonly WhyNot[] = ['no-argument', 'argument-in-overtime', 'argument-too-short'];

function fastestMs({ evidence }: RequirementStanding): number | null {
  const times = evidence.flatMap((one) => {
    const { counting } = one;
    const inTime =
      counting.kind === 'counts' || (counting.kind === 'does-not-count' && lacksArgument.includes(counting.why));
    if (!inTime || one.kind === 'explanation') return [];
    return one.kind === 'attempt' ? one.submission.usedMs : one.usedMs;
  });
  return times.length > 0 ? Math.min(...times) : null;
}

function rulesOf(learners: readonly LearnerFacts[]): BrokenRule[] {
  const broken = learners.flatMap(({ katas }) =>
    katas.flatMap(({ kata, tries }) => brokenRulesOf(tries).map((one) => ({ kata, ...one }))),
  );
  return [...Map.groupBy(broken, ({ kata, rule }) => `${kata} ${rule}`).values()]
    .map((ofRule) => {
      const { kata, rule } = ofRule[0]!;
      const mended = ofRule.filter((one) => one.mended);
      const triesUntilMended = medianOf(mended.map(({ tries }) => tries));
      return { kata, rule, learners: ofRule.length, still: ofRule.length - mended.length, triesUntilMended };
    })
    .toSorted(
      (one, other) => other.learners - one.learners || other.still - one.still || byName.compare(one.rule, other.rule),
    );
}
