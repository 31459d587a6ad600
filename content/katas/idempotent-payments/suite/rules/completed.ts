/** A completed record must stay as it is. */
import { settledBy } from '#content/families/payments/suite/rules/facts.ts';
import { answered } from '#content/families/payments/suite/rules/situations.ts';
import type { History } from '#content/families/payments/world/history.ts';
import { because, done, headed, made, name, Name, when } from '#content/families/payments/world/phrases.ts';
import { isTransient, sameResponse } from '#content/families/payments/world/responses.ts';
import type { Call, Run } from '#content/families/payments/world/runs.ts';
import { dayMs } from '#contract/time-units.ts';
import { finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { writesALog } from './records.ts';
import { lookedAbandoned } from './takeovers.ts';

/** Whether the request calls the processor, but had no outcome from it yet when this call took effect. */
function hasNoOutcomeYet(run: Run, { effectIn }: Call): boolean {
  const charges = run.creates;
  return charges.length > 0 && !charges.some((charge) => settledBy(charge, effectIn!));
}

export const completedIsTerminal = defineRule<History>({
  id: 'completed-is-terminal',
  title: 'A completed record is final',
  headline: 'A completed record was changed',
  explanation:
    'Retries are answered from this record. If it changes, or is completed before the charge has an outcome, clients hear different things about one payment.',
  source: 'rocket-rides-atomic: a finished key only replays; the task: “A completed record stays”',
  reached: answered(({ found }) => found?.record!.status === 'completed'),
  check(history) {
    const { runs, calls } = history;
    const early = calls.find(
      (call) => completes(call) && hasNoOutcomeYet(runs[call.request]!, call) && !writesALog(call, history),
    );
    if (early) {
      const run = runs[early.request]!;
      const [charge] = run.creates;
      return headed(
        'A record was completed before its charge',
        finding`${Name(run)} marked its record 'completed' ${done(early)}, before its call to create ${made(charge!, early)} had an outcome. Until then, the status must be 'in_progress'.`,
      );
    }
    const first = firstOverwrite(history);
    if (!first) return null;
    const { call, completion } = first;
    const was = completion.after!.record!;
    const run = runs[call.request]!;
    const found = finding`The record was completed ${was.response ? `with ${was.response.status}` : 'without a response'} ${when(completion.effectIn!, completion.effectAt!)}, but ${name(run)} ${overwriteText(call)} ${done(call)}.`;
    return because(found, run.lostBy && lookedAbandoned(run, call, history));
  },
});

const staysCompleted = ({ after }: Call): boolean =>
  after?.record!.status === 'completed' && !isTransient(after.record.response);

/** A new record that is completed counts even with a transient failure, because no failure can precede the charge. */
function completes(call: Call): boolean {
  const { wrote, before, after } = call;
  if (!wrote || before?.record!.status === 'completed') return false;
  return before ? staysCompleted(call) : after!.record!.status === 'completed';
}

/** The first call that changed a completed record within its 24 hours, and the call that had completed it. */
function firstOverwrite({ happenings }: History): { call: Call; completion: Call } | null {
  /** Both by store key. */
  const kept = new Map<string | null, { completion: Call; until: number }>();
  const insertedAt = new Map<string | null, number>();
  for (const one of happenings) {
    if (one.kind !== 'effect' || !one.call.wrote) continue;
    const { call, at } = one;
    const { storeKey: key, after } = call;
    if (!call.before) insertedAt.set(key, at);
    const { completion, until = 0 } = kept.get(key) ?? {};
    if (completion && at < until) {
      const was = completion.after!.record!.response;
      const now = after?.record;
      if (now?.status !== 'completed') return { call, completion };
      // A handler may complete its own record in two steps, and add the response in the second.
      if (was !== null || completion.request !== call.request) {
        if (was && now.response ? sameResponse(was, now.response) : was === now.response) continue;
        return { call, completion };
      }
    }
    if (staysCompleted(call))
      kept.set(key, { completion: call, until: Math.min(after!.expiresAt, insertedAt.get(key)! + dayMs) });
  }
  return null;
}

/** What a call did to a completed record, in words that complete "request B …". */
function overwriteText({ after }: Call): string {
  if (!after) return 'deleted it';
  const { status, response } = after.record!;
  if (status === 'in_progress') return 'set it back to in_progress';
  return response ? `overwrote its response with status ${response.status}` : 'removed its response';
}
