/** A learner's sentence on a kata: the versions that they have submitted, and what they can do now. */
import type { ExplanationTask } from '#content/kata-definition/kata.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import type { Draft, StandaloneText } from '#contract/attempt/draft.ts';
import { maySeeOldWork } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayResubmit } from './policy.ts';
import { selectOptionalWriting, type WritingDetail } from './queries.ts';
import { findExplanationTask, nextText, selectOptionalStandaloneDraft } from './standalone-texts.ts';

type SentenceStage =
  | { kind: 'write'; text: StandaloneText; draft: Draft | null }
  /** `draft` holds the marks so far. */
  | { kind: 'check'; writing: WritingDetail; rubric: Rubric; draft: Draft | null }
  /** It is accepted, or awaits an instructor. */
  | { kind: 'settled' }
  /** It is hidden with the kata's other work. */
  | { kind: 'hidden'; message: string };

export interface OwnSentence {
  kata: string;
  task: ExplanationTask;
  /** Newest first. */
  writings: WritingDetail[];
  now: SentenceStage;
}

/** Nobody needs to see more versions than this. */
const shown = 10;

/** Null if the kata asks for no sentence. */
export async function selectOptionalSentence(actor: Actor, kata: string): Promise<OwnSentence | null> {
  const task = findExplanationTask(kata);
  if (task === undefined) return null;
  const seen = maySeeOldWork(await listHidings(asViewer(actor)), { kata, attempt: null });
  if (seen.kind === 'denied') return { kata, task, writings: [], now: { kind: 'hidden', message: seen.message } };
  const rows = await listWritings(asViewer(actor), { kind: 'explanation', kata });
  const read = await Promise.all(rows.slice(0, shown).map(({ id }) => selectOptionalWriting(actor, id)));
  const writings = read.filter((writing) => writing !== null);
  return { kata, task, writings, now: await selectStage(actor, kata, writings[0] ?? null) };
}

async function selectStage(actor: Actor, kata: string, latest: WritingDetail | null): Promise<SentenceStage> {
  if (latest?.may.selfAssess && latest.rubric) {
    const draft = await selectOptionalStandaloneDraft(actor, { kind: 'assessment', writing: latest.id });
    return { kind: 'check', writing: latest, rubric: latest.rubric, draft };
  }
  if (mayResubmit(latest?.state ?? null).kind === 'denied') return { kind: 'settled' };
  const text = nextText(kata, latest);
  return { kind: 'write', text, draft: await selectOptionalStandaloneDraft(actor, text) };
}
