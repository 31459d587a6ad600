/**
 * What an edit fixed or broke, as far as two verdicts can tell. The judge stops early after a failure, so a rule that
 * breaks for the first time may only have been hidden, and is never blamed on the edit.
 */
import { z } from 'zod';
import { leadOf } from './lead.ts';
import { stagesOf } from './shown-outcome.ts';
import { isGoal } from './stages.ts';
import { rulesOf, stageResultSchema, type Verdict, violationSchema } from './verdict.ts';

const mistakeSchema = violationSchema.pick({ invariant: true, headline: true });

const causeSchema = mistakeSchema.extend({ mistake: z.unknown().optional() });

/** The little of a verdict that the next one is compared with. */
export const baselineSchema = z.object({
  suite: z.string(),
  schedules: z.number(),
  stages: z.array(stageResultSchema),
  lead: mistakeSchema.extend({ stage: z.string().optional(), cause: causeSchema.optional() }).nullish(),
});
export type Baseline = z.infer<typeof baselineSchema>;

/** Undefined if the verdict has no stages, as after a syntax error. */
export const baselineOf = (verdict: Verdict): Baseline | undefined =>
  baselineSchema.safeParse({ ...verdict, lead: leadOf(verdict) }).data;

export const changeSchema = z.object({
  kind: z.enum(['fixed', 'unseen', 'gained', 'lost', 'uncovered']),
  /** A mistake's headline, or stages' titles. Code is in backticks. */
  what: z.string(),
});
export type Change = z.infer<typeof changeSchema>;

export const changeWords: Record<Change['kind'], { label: string; isGood: boolean }> = {
  fixed: { label: 'Fixed', isGood: true },
  unseen: { label: 'No longer seen', isGood: true },
  gained: { label: 'Now passes', isGood: true },
  lost: { label: 'No longer passes', isGood: false },
  uncovered: { label: 'Passed last time, in fewer executions', isGood: false },
};

/** Empty if another suite judged the earlier code, because the difference may then be ours. */
export function changesSince(before: Baseline | undefined, verdict: Verdict): Change[] {
  if (before?.suite !== verdict.suite) return [];
  const heldBefore = new Set(before.stages.filter(({ outcome }) => outcome === 'held').map(({ id }) => id));
  const gained = stagesOf(verdict).filter(({ id, outcome }) => outcome === 'held' && !heldBefore.has(id));
  const lost = stagesOf(verdict).filter(({ id, outcome }) => outcome === 'broken' && heldBefore.has(id));
  const changes = mended(before, verdict);
  if (gained.length > 0) changes.push({ kind: 'gained', what: listed(gained) });
  const [first] = lost;
  // A goal that held had met the whole search, and breaks no other goal.
  if (first && isGoal(first.id)) changes.push({ kind: 'lost', what: listed(lost) });
  else if (first)
    changes.push({ kind: verdict.schedules > before.schedules ? 'uncovered' : 'lost', what: first.title });
  return changes;
}

const listed = (stages: readonly { title: string }[]): string => stages.map(({ title }) => title).join(' · ');

/** The mistake that the earlier verdict showed, if its rule now holds. Only a stage that holds was played in full. */
function mended({ lead }: Baseline, verdict: Verdict): Change[] {
  if (!lead) return [];
  // A rule may hold again although a named mistake remains, so only the rule counts as fixed.
  const { invariant, headline: what } = lead.cause && !lead.cause.mistake ? lead.cause : lead;
  if (!what || !rulesOf(verdict)?.some(({ id, outcome }) => id === invariant && outcome === 'held')) return [];
  if (stagesOf(verdict).some(({ id, outcome }) => id === lead.stage && outcome === 'held'))
    return [{ kind: 'fixed', what }];
  // After an error, or a fall to an earlier stage, the judge may not have come this far.
  return lead.stage !== undefined && leadOf(verdict)?.stage === lead.stage ? [{ kind: 'unseen', what }] : [];
}
