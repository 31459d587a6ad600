/** The data for a kata's explanation page: earlier submissions, and the text that may be written now. */
import type { Draft, StandaloneText } from '#contract/attempt/draft.ts';
import type { Actor } from '../session/actor.ts';
import { listHidings } from '../visibility/hiding.ts';
import { maySeeOldWork } from '../visibility/policy.ts';
import { explanationOf, nextText } from './next-version.ts';
import { mayResubmit } from './policy.ts';
import { listWritings, selectOptionalWriting, type WritingDetail } from './queries.ts';
import { selectOptionalStandaloneDraft } from './standalone-drafts.ts';

export type ExplanationPage = {
  /** Newest first. */
  writings: WritingDetail[];
  now: { kind: 'open'; text: StandaloneText; draft: Draft | null } | { kind: 'closed'; message: string };
};

/** Nobody needs to see more earlier versions than this. */
const shown = 10;

/** While the kata's earlier work is hidden, the page is closed and lists no writings. */
export async function selectExplanationPage(actor: Actor, kata: string): Promise<ExplanationPage> {
  const seen = maySeeOldWork(await listHidings(actor), { kata, attempt: null });
  if (seen.kind === 'denied') return { writings: [], now: { kind: 'closed', message: seen.message } };
  const rows = await listWritings(actor, { kind: 'explanation', kata });
  const read = await Promise.all(rows.slice(0, shown).map(({ id }) => selectOptionalWriting(actor, id)));
  const writings = read.filter((writing) => writing !== null);
  const decision = mayResubmit(rows[0]?.state ?? null);
  if (decision.kind === 'denied') return { writings, now: { kind: 'closed', message: decision.message } };
  const text = nextText(explanationOf(actor.id, kata), rows[0] ?? null);
  return { writings, now: { kind: 'open', text, draft: await selectOptionalStandaloneDraft(actor, text) } };
}
