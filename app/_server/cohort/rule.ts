/**
 * Shows a cohort's managers how it fares with one rule: who broke it, how often, and the clearest execution that breaks
 * it.
 */
import { brokenRulesOf } from '../../../content/trouble/broken-rules.ts';
import { clearestOf } from '../../../content/trouble/clearest.ts';
import { findKata } from '../../../content/catalogue.ts';
import type { Kata } from '../../../content/kata.ts';
import { findRule, type RuleWords } from '../../../content/kata-files/read-rules.ts';
import { violationSchema, type Violation } from '../../../contract/verdict.ts';
import type { Actor } from '../account/actor.ts';
import { database } from '../database.ts';
import { readTries, triesOf } from './learner-rows.ts';
import { selectManagedCohort, type ManagedCohort, type SharingLearner } from './managed.ts';

export interface CohortRule {
  cohort: ManagedCohort;
  kata: Kata;
  rule: RuleWords;
}

/** Returns null if the actor does not manage the cohort or the kata has no such rule. */
export async function selectOptionalRule(
  actor: Actor,
  asked: { id: string; kata: string; rule: string },
): Promise<CohortRule | null> {
  const kata = findKata(asked.kata);
  const rule = await findRule(asked.kata, asked.rule);
  if (kata === undefined || rule === undefined) return null;
  const cohort = await selectManagedCohort(actor, asked.id);
  return cohort && { cohort, kata, rule };
}

/** A learner who broke the rule. */
export interface Breaker {
  learner: SharingLearner;
  /** `tries` of their `judged` submissions broke it. */
  tries: number;
  judged: number;
  mended: boolean;
  /** When they last submitted the kata. */
  lastAt: Date;
}

export interface RuleBoard {
  /** Sorted by name. */
  breakers: readonly Breaker[];
  /** How many submissions for the kata were judged, and how many learners made them. */
  judged: number;
  learners: number;
}

/** Reads one row per learner, however much they submitted, and unpacks no verdicts. */
export async function selectRuleBoard(
  { kata, rule }: CohortRule,
  learners: readonly SharingLearner[],
): Promise<RuleBoard> {
  const rows = await readTries(
    learners.map(({ id }) => id),
    kata.slug,
  );
  const byId = new Map(rows.map((row) => [row.accountId, { tries: triesOf(row), lastAt: row.triedAt }]));
  const breakers = learners.flatMap((learner): Breaker[] => {
    const { tries, lastAt } = byId.get(learner.id) ?? {};
    const broken = tries && brokenRulesOf(tries).find((one) => one.rule === rule.id);
    return broken && lastAt ? [{ learner, ...broken, judged: tries.length, lastAt }] : [];
  });
  const judged = [...byId.values()].reduce((sum, { tries }) => sum + tries.length, 0);
  return { breakers, judged, learners: rows.length };
}

/** Each candidate is a verdict to unpack. Equally long ones are often the same mistake, so few of each length count. */
const candidatesMax = 16;
const candidatesPerLength = 2;

/**
 * The clearest of the short executions in which these learners broke the rule, or null if there is none. Ties go to the
 * oldest. A rule about the source itself has no execution: its verdict shows a learner's code, which a class should not
 * see.
 */
export async function selectOptionalClearest(
  { kata, rule }: CohortRule,
  learners: readonly SharingLearner[],
): Promise<Violation | null> {
  const rows = await database().$queryRaw<{ violation: unknown }[]>`
    select jsonb_path_query_first(verdict, '$.violations[*] ? (@.invariant == $rule)', jsonb_build_object('rule', ${rule.id}::text)) as violation
    from (
      select id, events, place from (
        select id, broken.events::int as events,
          row_number() over (partition by broken.events order by "createdAt", id) as place
        from "Submission"
        cross join unnest(string_to_array("brokenRules", ','), string_to_array("brokenRuleEvents", ',')) as broken (rule, events)
        where "accountId" = any(${learners.map(({ id }) => id)}::uuid[]) and kata = ${kata.slug} and broken.rule = ${rule.id}) as tries
      where place <= ${candidatesPerLength}
      order by events, place
      limit ${candidatesMax}) as candidates
    join "Submission" using (id)
    order by events, place`;
  const violations = rows.flatMap(({ violation }) => violationSchema.safeParse(violation).data ?? []);
  return clearestOf(violations.filter(({ counterexample }) => counterexample.schedule.length > 0));
}
