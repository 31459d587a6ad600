/** Reads the mistakes that a learner beat on the way to a pass, and only then the few traces that a page draws. */
import { addsNoCode, bareCode } from '#content/attempt/beyond-starter.ts';
import type { SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { decodeText } from '#contract/text/codec.ts';
import { type Execution, executionOf } from '#contract/verdict/execution.ts';
import { verdictSchema } from '#contract/verdict/verdict.ts';
import { untouched } from '#domain/attempt/untouched.ts';
import { maySeeOldWork } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { readVerdictMaterial } from '../submission/rule-titles.ts';
import { failuresBefore, mistakesIn, type Mistake, type Try } from './mistakes.ts';

/** The database unpacks each verdict whole, so only this many of the latest failures are read. */
const triesMax = 60;
/** One row of pictures on a laptop. */
const picturesMax = 8;

/** Oldest first, and without hidden work. `work` is the actor's own, and `attempt` the id of the one that passed. */
export async function listMistakes(actor: Actor, attempt: string, work: readonly WorkItem[]): Promise<Mistake[]> {
  const failures = failuresBefore(attempt, work);
  if (failures.length === 0) return [];
  const hidings = await listHidings(asViewer(actor));
  const seen = failures.filter(
    (item) => maySeeOldWork(hidings, { kata: item.kata, attempt: item.attempt.id }).kind === 'allowed',
  );
  return seen.length === 0 ? [] : mistakesIn(await readTries(seen.slice(-triesMax)));
}

const noTrace = JSON.stringify({ nodes: 1, events: [] });

async function readTries(items: readonly SubmissionItem[]): Promise<Try[]> {
  // `offset 0` keeps the planner from unpacking the verdict again at each mention.
  const rows = await database().$queryRaw<{ id: string; source: Uint8Array; verdict: unknown }[]>`
    select id, source,
      jsonb_set(jsonb_set(jsonb_set(whole,
        '{counterexample,trace}', ${noTrace}::jsonb),
        '{steps,within,shortfall,counterexample,trace}', ${noTrace}::jsonb),
        '{steps,within,shortfall,violation,counterexample,trace}', ${noTrace}::jsonb)
      || jsonb_build_object('violations', (
        select jsonb_agg(jsonb_set(one, '{counterexample,trace}', ${noTrace}::jsonb))
        from jsonb_array_elements(whole->'violations') as one)) as verdict
    from "Submission", lateral (select verdict || '{}' as whole offset 0) as unpacked
    where id = any(${items.map(({ id }) => id)}::uuid[])`;
  const texts = (await readVerdictMaterial(items[0]!.kata))?.texts;
  return items.flatMap((item) => {
    const row = rows.find(({ id }) => id === item.id);
    const verdict = verdictSchema.safeParse(row?.verdict).data;
    if (!row || !verdict) return [];
    const starter = (texts && untouched(item.attempt.mode, texts)[item.language]) ?? '';
    const source = decodeText(row.source);
    const isUntouched = addsNoCode(source, starter, item.language);
    return { item, verdict, source, starter, code: bareCode(source, item.language), isUntouched };
  });
}

export interface PicturedMistake extends Mistake {
  execution: Execution;
}

/** Keeps the latest, because the hardest mistakes come last. */
export async function withPictures(mistakes: readonly Mistake[]): Promise<PicturedMistake[]> {
  const shown = mistakes.slice(-picturesMax);
  if (shown.length === 0) return [];
  const rows = await database().submission.findMany({
    where: { id: { in: shown.map(({ submission }) => submission) } },
    select: { id: true, verdict: true },
  });
  return shown.flatMap((mistake) => {
    const verdict = verdictSchema.safeParse(rows.find(({ id }) => id === mistake.submission)?.verdict).data;
    const execution = verdict && executionOf(verdict, mistake.name);
    return execution ? { ...mistake, execution } : [];
  });
}
