/** Builds a cohort's dashboard from a fixed number of queries and then pure functions. */
import { isPasted } from '../../../content/attempt/arrival.ts';
import { isOwed } from '../../../content/standing/next-best-step.ts';
import { brokenRulesOf, medianOf } from '../../../content/trouble/broken-rules.ts';
import { catalogue, variants } from '../../../content/catalogue.ts';
import { isWhole } from '../../../content/standing/evidence.ts';
import type { Requirement } from '../../../content/standing/requirement.ts';
import { standard } from '../../../content/standing/standard.ts';
import type { Evidence, RequirementStanding, WhyNot } from '../../../content/standing/standing.ts';
import { stagesHeld } from '../../../content/trouble/progress.ts';
import { languageOfRule, type TryInLanguage } from '../../../content/trouble/rule-language.ts';
import { sincePass, stuckOn, type Stuck, type Try } from '../../../content/trouble/stuck.ts';
import { stuckWords, type StuckWords } from '../../../content/trouble/stuck-words.ts';
import type { Actor } from '../account/actor.ts';
import { listDues } from '../assignment/list-dues.ts';
import { now } from '../../../records/clock.ts';
import { quoted, readRuleTitles, type TitleOfRule } from '../submission/rule-titles.ts';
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
  const [facts, open, dues, titleOf] = await Promise.all([
    listLearnerFacts(learners.filter(({ shares }) => shares).map(({ id }) => id)),
    listAtWork(actor, cohortId),
    listDues(cohort),
    readRuleTitles(),
  ]);
  const atWork = new Set(open.map(({ accountId }) => accountId));
  const sharing = [...facts.values()];
  const wordsOf = (stuck: Stuck, learner: LearnerFacts): StuckWords =>
    stuckWords(stuck, (kata, rule) => quoted(titleOf)(kata, rule, triesAt(kata, learner).at(-1)?.language));
  return {
    ...boardOf({ learners, facts, atWork, dues, wordsOf }, now()),
    times: timesOf(sharing),
    rules: rulesOf(sharing, titleOf),
  };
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
  /** Says why a learner is stuck. */
  wordsOf: (stuck: Stuck, learner: LearnerFacts) => StuckWords;
}

/** Assembles the board's table from rows that were already read. Pure: `at` decides what is late. */
export function boardOf(sources: BoardSources, at: Date): Pick<Board, 'dues' | 'rows'> {
  const { learners, facts, atWork, dues: byKata, wordsOf } = sources;
  const columns = [...standard.map(({ katas }) => katas), ...variants.map(({ slug }) => [slug])];
  const dues = columns.map((katas) => (katas.length === 1 ? (byKata.get(katas[0]!) ?? null) : null));
  const rows = learners
    .map(({ id, name }): BoardRow => ({
      id,
      name,
      atWork: atWork.has(id),
      work: workOf(facts.get(id), dues, wordsOf, at),
    }))
    .toSorted((one, other) => byName.compare(one.name, other.name));
  return { dues, rows };
}

function workOf(
  facts: LearnerFacts | undefined,
  dues: Board['dues'],
  wordsOf: BoardSources['wordsOf'],
  at: Date,
): BoardRow['work'] {
  if (facts === undefined) return null;
  const owed = [...facts.requirements.map(isOwed), ...[...facts.variants.values()].map(({ length }) => length === 0)];
  const isOverdue = (column: number) => (dues[column]?.atMs ?? Infinity) <= at.getTime();
  return {
    cells: facts.requirements.map((standing) => cellOf(standing, facts)),
    variants: [...facts.variants].map(([kata, passes]) => variantCellOf(passes, triesAt(kata, facts))),
    met: facts.requirements.filter(({ state }) => state === 'met').length,
    seenMs: facts.seenAt?.getTime() ?? null,
    stuck: stuckOn(facts, at).map((stuck) => wordsOf(stuck, facts)),
    late: owed.flatMap((owes, column) => (owes && isOverdue(column) ? column : [])),
  };
}

function cellOf({ requirement, state, have, need, evidence }: RequirementStanding, facts: LearnerFacts): BoardCell {
  return {
    state,
    have,
    need,
    tries: triesOf(requirement, facts),
    ...figuresOf(evidence, submitted(requirement, facts)),
  };
}

function variantCellOf(passes: readonly Evidence[], tries: readonly Try[]): BoardCell {
  const have = Math.min(passes.length, 1);
  return { state: have === 1 ? 'met' : 'open', have, need: 1, tries: tries.length, ...figuresOf(passes, tries) };
}

function figuresOf(
  [best]: readonly Evidence[],
  tries: readonly Try[],
): Pick<BoardCell, 'bestMs' | 'stages' | 'pasted'> {
  const counts = best?.counting.kind === 'counts' && isWhole(best);
  const usedMs = best?.kind === 'attempt' ? best.submission.usedMs : best?.kind === 'analysis' ? best.usedMs : null;
  return {
    bestMs: counts ? usedMs : null,
    stages: stagesHeld(sincePass(tries).findLast(({ progress }) => progress)?.progress),
    pasted: counts && best.kind === 'attempt' && isPasted(best.submission.pastedPercent),
  };
}

function triesOf(requirement: Requirement, facts: LearnerFacts): number {
  if (requirement.demand === 'explanations') return facts.texts.explanation;
  if (requirement.demand === 'two-analyses') return facts.texts.analysis;
  return submitted(requirement, facts).length;
}

/** The judged submissions for the requirement's kata. Empty if it has several. */
const submitted = ({ katas }: Requirement, facts: LearnerFacts): readonly Try[] =>
  katas.length === 1 ? triesAt(katas[0]!, facts) : [];

const triesAt = (kata: string, { katas }: LearnerFacts): readonly TryInLanguage[] =>
  katas.find((work) => work.kata === kata)?.tries ?? [];

/** Returns the times for each kata that has its own requirement, and for each variant that has any. */
const timesOf = (learners: readonly LearnerFacts[]): KataTimes[] =>
  catalogue.flatMap(({ slug: kata, limitMinutes }) => {
    const index = standard.findIndex(({ katas }) => katas.length === 1 && katas[0] === kata);
    const timesMs = learners
      .flatMap((facts) => fastestMs(facts.requirements[index]?.evidence ?? facts.variants.get(kata) ?? []) ?? [])
      .toSorted((one, other) => one - other);
    if (index === -1 && timesMs.length === 0) return [];
    return [{ kata, limitMs: limitMinutes * 60_000, timesMs, medianMs: medianOf(timesMs) }];
  });

/** A pass in time still sets a time if it only lacks the argument that the requirement also asks for. */
const lacksArgument: readonly WhyNot[] = ['no-argument', 'argument-in-overtime', 'argument-too-short'];

function fastestMs(evidence: readonly Evidence[]): number | null {
  const times = evidence.flatMap((one) => {
    const { counting } = one;
    const inTime =
      counting.kind === 'counts' || (counting.kind === 'does-not-count' && lacksArgument.includes(counting.why));
    if (!inTime || !isWhole(one) || one.kind === 'explanation') return [];
    return one.kind === 'attempt' ? one.submission.usedMs : one.usedMs;
  });
  return times.length > 0 ? Math.min(...times) : null;
}

function rulesOf(learners: readonly LearnerFacts[], titleOf: TitleOfRule): BrokenRule[] {
  const broken = learners.flatMap(({ katas }) =>
    katas.flatMap(({ kata, tries }) => brokenRulesOf(tries).map((one) => ({ kata, ...one, all: tries }))),
  );
  return [...Map.groupBy(broken, ({ kata, rule }) => `${kata} ${rule}`).values()]
    .map((ofRule) => {
      const { kata, rule } = ofRule[0]!;
      const mended = ofRule.filter((one) => one.mended);
      const triesUntilMended = medianOf(mended.map(({ tries }) => tries));
      const still = ofRule.length - mended.length;
      const language = languageOfRule(
        rule,
        ofRule.map(({ all }) => all),
      );
      return { kata, rule, title: titleOf(kata, rule, language), learners: ofRule.length, still, triesUntilMended };
    })
    .toSorted(
      (one, other) => other.learners - one.learners || other.still - one.still || byName.compare(one.rule, other.rule),
    );
}
