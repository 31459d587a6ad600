/** Follows the table's records, which the judge can read: who owns each, and which are final. */
import { isFinal } from '#content/families/payments/world/responses.ts';
import type { FinalAnswer, Run } from '#content/families/payments/world/runs.ts';
import type { Watch } from '#content/families/payments/world/store.ts';
import { dayMs } from '#contract/time-units.ts';
import type { TableCall } from './arguments.ts';

/** `runs` is the books' own list, which keeps growing. */
export function watchRecords(runs: readonly Run[]): Watch {
  /** By payment: the first final answer stored for it. */
  const finals = new Map<string | null, FinalAnswer & { expiresAt: number }>();
  /** By store key: the request that wrote the record last. */
  const owners = new Map<string, Run>();
  let insertedAt = -dayMs;
  return {
    wrote(call) {
      const { before, after } = call;
      const run = runs[call.request]!;
      const asked = call.parsed as TableCall;
      const owner = before?.record!.status === 'in_progress' ? owners.get(asked.key) : undefined;
      call.settlesClaim = owner === run;
      if (owner && (owner !== run || !after)) owner.lostBy ??= call;
      if (!after) return;
      const { status, response } = after.record!;
      owners.set(asked.key, run);
      call.leaves = status === 'completed' || response ? 'answer' : 'claim';
      call.settlesClaim &&= call.leaves === 'answer';
      if (asked.name === 'insert') {
        call.livesMs = asked.ttlMs;
        insertedAt = call.effectAt!;
        // A record that is inserted before any charge, such as an audit row, cannot hold the processor's answer.
        if (run.creates.every(({ id }) => id > call.id)) return;
      }
      if (status === 'completed' && response && isFinal(response) && !finals.has(run.payment))
        finals.set(run.payment, { named: response.status, event: call.effectIn!, expiresAt: after.expiresAt });
    },
    // Another rule reports a response that is gone because it expired early.
    knownFor(payment, at) {
      const final = finals.get(payment);
      return final && at < final.expiresAt ? final : null;
    },
    forgottenAt: () => insertedAt + dayMs,
  };
}
