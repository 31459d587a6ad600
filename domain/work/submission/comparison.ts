/**
 * Compares a verdict with the one before it, once, and stores the result beside it. A submission that has no verdict
 * by then is passed over for good, because its learner has not seen one either. So workers need no lock, and no later
 * verdict takes a gained step back. A regrade compares only its own submission again.
 */
import {
  compareVerdicts,
  gainedStep,
  mayNameMistake,
  type Comparison,
  type Previous,
} from '#content/attempt/comparison.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { withoutMistakes } from '#contract/verdict/named-mistakes.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { stepsPassed } from '#contract/verdict/steps.ts';
import { type Verdict, verdictSchema } from '#contract/verdict/verdict.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readAttemptTexts } from '#domain/kata/read-material.ts';
import { Prisma, type Submission } from '#prisma/generated/client.ts';
import type { Seen, Unrestricted, Viewer } from '../access/reader.ts';

const { sql } = Prisma;

interface Row {
  kata: string;
  language: string;
  contract: number | null;
  isOwnKata: boolean;
  hintsOff: boolean;
  /** Only a lesson has sources. */
  source: Uint8Array | null;
  previousSource: Uint8Array | null;
  previous: Previous | null;
}

/** Undefined if the verdict has no stages, and so nothing to compare. */
async function selectRow(reader: Viewer | Unrestricted, id: string, verdict: Verdict): Promise<Row | undefined> {
  if (stagesOf(verdict).length === 0) return undefined;
  const [row] = await reader.select<Row[]>`
    select own.kata, own.language, a.contract, a."hintsOff",
      exists (select from "OwnKata" where slug = own.kata) as "isOwnKata",
      case when "isLesson" then own.source end as source,
      case when "isLesson" and p."attemptId" = a.id then p.source end as "previousSource",
      (select to_jsonb(found) from (
        select v.kind, v.suite, v.schedules, v.stages, p.steps, p.comparison,
          case when not "isLesson" or p.steps -> 'shortfall' is null
            then jsonb_path_query_first(v.violations, '$[*] ? (@.lead == true)') - 'counterexample' end as lead
        from jsonb_to_record(p.verdict) as v(kind text, suite text, schedules int, stages jsonb, violations jsonb)
        where p.verdict is not null) as found) as previous
    from "Submission" own join "Attempt" a on a.id = own."attemptId"
    cross join lateral (select ${stepsPassed(verdict) !== null}::boolean and a.mode = 'practice' as "isLesson") as mode
    left join lateral (
      select "attemptId", source, verdict, steps, comparison from "Submission"
      where "accountId" = own."accountId" and kata = own.kata and language = own.language
        and ("createdAt", id) < (own."createdAt", own.id) and outcome in ('passed', 'failed', 'crashed')
        and case when "isLesson" then outcome = 'passed' or progress is not null else "attemptId" = a.id end
      order by "createdAt" desc, id desc limit 1) as p on true
    where own.id = ${id}::uuid`;
  return row;
}

async function compare(reader: Viewer | Unrestricted, row: Row | undefined, verdict: Verdict): Promise<Comparison> {
  if (!row?.source) return compareVerdicts(verdict, row?.previous ?? null);
  const language = languageSchema.parse(row.language);
  // Attempts outlive the catalogue, so a kata may be gone from it.
  const isKnown = row.isOwnKata || publicKatas.find(row.kata) !== undefined;
  const texts = isKnown ? await readAttemptTexts(reader.database, row) : null;
  return compareVerdicts(verdict, row.previous, {
    language,
    starter: texts?.starters[language] ?? '',
    source: decodeText(row.source),
    previousSource: row.previousSource && decodeText(row.previousSource),
  });
}

/** Undefined if comparing fails. That is left to the next start, because the verdict must not wait. */
async function tryToCompare(
  reader: Unrestricted,
  id: string,
  verdict: Verdict,
): Promise<{ comparison: Comparison; hasHints: boolean } | undefined> {
  try {
    const row = await selectRow(reader, id, verdict);
    return { comparison: await compare(reader, row, verdict), hasHints: row?.hintsOff === false };
  } catch (error) {
    console.error(`judging: submission ${id} could not be compared with the one before it: ${String(error)}`);
    return undefined;
  }
}

const comparisonColumns = (comparison: Comparison | undefined): Prisma.Sql => sql`
  comparison = ${comparison ? JSON.stringify(comparison) : null}::jsonb,
  "gainedStep" = ${comparison !== undefined && gainedStep(comparison)}::boolean`;

/**
 * The assignments for a statement that gives the submission this verdict. A named mistake is a hint, so an exam without
 * hints stores none, and a lesson none before its time. No reader can then let one slip.
 */
export async function verdictColumns(reader: Unrestricted, id: string, verdict: Verdict): Promise<Prisma.Sql> {
  const { comparison, hasHints = false } = (await tryToCompare(reader, id, verdict)) ?? {};
  const stored = withoutMistakes(verdict, ({ step }) => hasHints && mayNameMistake(verdict, comparison!, step));
  return sql`verdict = ${JSON.stringify(stored)}::jsonb, ${comparisonColumns(comparison)}`;
}

const noTrace = sql`${JSON.stringify({ nodes: 1, events: [] })}::jsonb`;

/** Selects a submission's verdict with empty traces. `offset 0` keeps the planner from unpacking it at each mention. */
export const verdictWithoutTraces = sql`(
  select jsonb_set(jsonb_set(jsonb_set(whole #- '{steps,sample}',
      '{counterexample,trace}', ${noTrace}),
      '{steps,within,shortfall,counterexample,trace}', ${noTrace}),
      '{steps,within,shortfall,violation,counterexample,trace}', ${noTrace})
    || jsonb_build_object('violations', (
      select jsonb_agg(jsonb_set(one, '{counterexample,trace}', ${noTrace}))
      from jsonb_array_elements(whole->'violations') as one))
  from (select verdict || '{}' as whole offset 0) as unpacked) as verdict`;

/** For a verdict that no worker recorded. Does nothing if it is unreadable. */
export async function compareStored(reader: Unrestricted, id: string): Promise<void> {
  const [row] = await reader.select<{ verdict: unknown }[]>`
    select ${verdictWithoutTraces} from "Submission" where id = ${id}::uuid`;
  const verdict = verdictSchema.safeParse(row?.verdict).data;
  if (verdict)
    await reader.select`update "Submission" set ${comparisonColumns((await tryToCompare(reader, id, verdict))?.comparison)} where id = ${id}::uuid`;
}

/** Compares the verdicts in lessons that lack a comparison, oldest first. Any number of machines may do this at once. */
export async function compareLessons(reader: Unrestricted): Promise<void> {
  const rows = await reader.select<{ id: string }[]>`
    select id from "Submission" where "stepsHash" is not null and comparison is null order by "createdAt", id`;
  for (const { id } of rows) await compareStored(reader, id);
}

/** An upgrade compares only lessons, because no list needs the others. Those are compared when they are shown. */
export const readComparison = async (
  viewer: Viewer,
  { id, comparison }: Seen<Pick<Submission, 'id' | 'comparison'>>,
  verdict: Verdict,
): Promise<Comparison> =>
  (comparison as Comparison | null) ?? compare(viewer, await selectRow(viewer, id, verdict), verdict);
