/** What a cohort's pages show of its learners' work beside grades and tries. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { RuleWords } from '#content/kata-files/material.ts';
import { clearestOf } from '#content/trouble/clearest.ts';
import { familyOf } from '#content/trouble/rule-language.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { minuteMs } from '#contract/time-units.ts';
import { violationSchema, type Violation } from '#contract/verdict/verdict.ts';
import { isAtWork } from '#domain/attempt/state.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesSubmission } from '../access/content.ts';
import { selectDueExam } from '../access/read-hidings.ts';
import type { CohortReader, Viewer } from '../access/reader.ts';
import { isLearning, sharesWork, sharingIds } from '../access/sharing.ts';
import { examPulse } from '../exam/room.ts';

export type AtWork = {
  attempt: string;
  accountId: string;
  name: string;
  kata: string;
  incident: string | null;
  mode: Mode;
  /** Null for a practice attempt. */
  deadlineAt: Date | null;
  minutesGranted: number;
  /** Whose exam it is, if it is a sitting. Only that cohort may extend it. */
  exam: 'here' | 'elsewhere' | null;
};

/** The open attempts, so that instructors can grant extra time. The earliest deadline comes first. */
export async function listOpenAttempts(cohort: CohortReader): Promise<AtWork[]> {
  const rows = await cohort.select<(AtWork & { startedAt: Date; savedAt: Date | null })[]>`
    select a.id as attempt, a."accountId", learner.name, a.kata, a.incident, a.mode::text, a."startedAt", a."deadlineAt",
      case when a.sitting is null then null when a."examCohortId" = m."cohortId" then 'here' else 'elsewhere' end as exam,
      (select coalesce(sum(minutes), 0)::int from "Grant" where "attemptId" = a.id) as "minutesGranted",
      (select "savedAt" from "Draft" where "attemptId" = a.id order by revision desc limit 1) as "savedAt"
    from "Attempt" a
    join "Membership" m on m."accountId" = a."accountId" and ${isLearning}
    join "Account" learner on learner.id = a."accountId" and learner."removedAt" is null
    where m."cohortId" = ${cohort.id}::uuid and a."endedAt" is null
    order by a."deadlineAt" nulls last, a."startedAt" desc, a.id desc`;
  const time = now();
  return rows.flatMap(({ startedAt, savedAt, ...row }) =>
    isAtWork({ startedAt, deadlineAt: row.deadlineAt, endedAt: null }, savedAt, time) ? row : [],
  );
}

/** Whether one of the cohort's instructors has started a kata, as a learner would. */
export async function hasStaffTried({ database, id: cohortId }: CohortReader): Promise<boolean> {
  const account = { memberships: { some: { cohortId, role: 'instructor', leftAt: null } } } as const;
  return (await database.attempt.count({ where: { account }, take: 1 })) > 0;
}

/** Those of the languages in which a member of the cohort has a pass. */
export async function listPassedLanguages(cohort: CohortReader, among: readonly Language[]): Promise<Language[]> {
  if (among.length === 0) return [];
  const rows = await cohort.select<{ language: Language }[]>`
    select distinct language from "Membership" join "Submission" using ("accountId")
    where "cohortId" = ${cohort.id}::uuid and outcome = 'passed' and language = any(${[...among]}::text[])`;
  return rows.map(({ language }) => language);
}

/** Each candidate is a verdict to unpack. Equally long ones are often the same mistake, so few of each length count. */
const candidatesMax = 16;
const candidatesPerLength = 2;
/** No column has the lengths of the steps' counterexamples, which are all short. */
const stepCandidatesMax = 4;

/**
 * The clearest of the short executions that break the rule and use the same names as its text, or null if there is
 * none. Ties go to the oldest. A rule about the source itself has no execution: its verdict shows a learner's code,
 * which a class should not see.
 */
export async function selectClearestViolation(
  viewer: Viewer,
  cohort: CohortReader,
  { kata, rule, language }: { kata: Kata; rule: RuleWords; language: Language },
): Promise<Violation | null> {
  if (await selectDueExam(viewer, kata.slug)) return null;
  const isTheirs = Prisma.sql`"accountId" = any(array(${sharingIds(cohort)})) and kata = ${kata.slug}
    and language = any(${familyOf(language)}::text[]) and ${seesSubmission(cohort)}`;
  const ofSteps = await cohort.select<{ violation: unknown }[]>`
    select verdict #> '{steps,within,shortfall,violation}' as violation
    from (
      select verdict from "Submission" s where ${isTheirs} and steps #>> '{shortfall,rule}' = ${rule.id}
      order by "createdAt", id limit ${stepCandidatesMax}) as candidates`;
  const ofStages = await cohort.select<{ violation: unknown }[]>`
    select jsonb_path_query_first(verdict, '$.violations[*] ? (@.invariant == $rule)', jsonb_build_object('rule', ${rule.id}::text)) as violation
    from (
      select id, events, place from (
        select id, broken.events::int as events,
          row_number() over (partition by broken.events order by "createdAt", id) as place
        from "Submission" s
        cross join unnest(string_to_array("brokenRules", ','), string_to_array("brokenRuleEvents", ',')) as broken (rule, events)
        where ${isTheirs} and broken.rule = ${rule.id}) as tries
      where place <= ${candidatesPerLength}
      order by events, place
      limit ${candidatesMax}) as candidates
    join "Submission" using (id)
    order by events, place`;
  const violations = [...ofStages, ...ofSteps].flatMap(
    ({ violation }) => violationSchema.safeParse(violation).data ?? [],
  );
  return clearestOf(violations.filter(({ counterexample }) => counterexample.schedule.length > 0));
}

/** Inactivity makes a learner stuck but triggers no event, so the page checks for it at this interval. */
const silenceMs = minuteMs;

/** The pulse changes at that interval anyway, so it need not count submissions that are older than this. */
const recentMs = 10 * minuteMs;

/**
 * Changes whenever the cohort's page or one of its exams' rooms does, and begins with the number of members. It runs
 * every second while a class works, so it only counts index entries. That is enough because rows are only ever added,
 * or erased with a member.
 */
export async function readPulse(cohort: CohortReader): Promise<string> {
  const tick = Math.floor(now().getTime() / silenceMs);
  const since = new Date(tick * silenceMs - recentMs);
  const [counts] = await cohort.select<[object]>`
    with member as (
        select "accountId", ${isLearning} as learns, ${sharesWork} as shares
        from "Membership" m where "cohortId" = ${cohort.id}::uuid and "leftAt" is null),
      learner as (select "accountId" from member where learns),
      -- For other learners, even a count would reveal that they are submitting.
      sharing as (select "accountId" from member where shares)
    select (select concat_ws('/', count(*), count(*) filter (where shares), count(*) filter (where learns)) from member) as members,
      (select count(*) from "Submission" join sharing using ("accountId")
          where state in ('queued', 'running', 'done') and "createdAt" >= ${since})::int
        - (select count(*) from "Submission" join sharing using ("accountId") where state in ('queued', 'running'))::int as judged,
      (select count(*)::int from "Attempt" join learner using ("accountId")) as attempts,
      (select count(*) || '/' || coalesce(sum(extract(epoch from "deadlineAt")), 0)
        from "Attempt" join learner using ("accountId") where "endedAt" is null) as open,
      (select count(*)::int from "Writing" join learner using ("accountId")) as writings,
      (select count(*)::int from "Review" r join "Writing" w on w.id = r."writingId" join learner using ("accountId")) as reviews,
      (select count(*) || '/' || coalesce(max(extract(epoch from "waitingSince")), 0)
        from "Conversation" where "cohortId" = ${cohort.id}::uuid and "waitingSince" is not null) as requests,
      -- The log has every adjustment, change of the course or roster, departure and return.
      (select count(*)::int from "Change" where "cohortId" = ${cohort.id}::uuid) as changes,
      ${examPulse(cohort, since, now().getTime())} as exams`;
  return [...Object.values(counts), tick].join(' ');
}

/** Who granted an attempt time and which hints were opened, oldest first, and when its draft was last saved. */
export interface AttemptContext {
  granted: readonly { minutes: number; by: string; at: Date }[];
  hints: readonly { hint: number; at: Date }[];
  /** Null before the first save and after the attempt has ended. */
  savedAt: Date | null;
}

/** By id, for those of the attempts that belong to the cohort's learners. It shows none of their work. */
export async function readAttemptContexts(cohort: CohortReader, ids: string[]): Promise<Map<string, AttemptContext>> {
  const rows = await cohort.select<(AttemptContext & { id: string })[]>`
    select a.id, (select max("savedAt") from "Draft" where "attemptId" = a.id and a."endedAt" is null) as "savedAt",
      to_json(array(select json_build_object('minutes', minutes, 'by', coalesce(name, ${erasedName}), 'at', "grantedAt")
        from "Grant" left join "Account" on "Account".id = "grantedById" where "attemptId" = a.id order by "grantedAt")) as granted,
      to_json(array(select json_build_object('hint', hint, 'at', "openedAt")
        from "HintUse" where "attemptId" = a.id order by "openedAt")) as hints
    from "Attempt" a join "Membership" m using ("accountId")
    where a.id = any(${uuids(ids)}) and m."cohortId" = ${cohort.id}::uuid`;
  // JSON carries dates as text.
  for (const event of rows.flatMap(({ granted, hints }) => [...granted, ...hints])) event.at = new Date(event.at);
  return new Map(rows.map(({ id, ...context }) => [id, context]));
}
