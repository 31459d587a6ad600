/**
 * Follows a store in which handlers choose their own format. The judge cannot read such an entry, so it goes by when it
 * was written: a claim comes before the processor's answer, and the first write after that settles the claim.
 */
import { dayMs } from '#contract/time-units.ts';
import type { Call, FinalAnswer, Run } from './runs.ts';
import type { Entry } from './store-service.ts';
import type { Watch } from './store.ts';

/** With `knowsByCharge`, a final answer counts as stored once an entry holds the id of its charge. */
export function watchConduct(runs: readonly Run[], { knowsByCharge }: { knowsByCharge: boolean }): Watch {
  const writers = new Map<Entry | null, Call>();
  const finals = new Map<string | null, FinalAnswer & { expiresAt: number }>();
  let lastWriteAt = -dayMs;
  return {
    wrote(call) {
      const { before, after } = call;
      const run = runs[call.request]!;
      const at = (lastWriteAt = call.effectAt!);
      const earlier = before && at < before.expiresAt ? writers.get(before) : undefined;
      const charge = chargeHeardBefore(call, run);
      call.settlesClaim = !!charge && !run.calls.some(({ id, settlesClaim }) => settlesClaim && id > charge.id);
      if (earlier) earlier.livesMs = null;
      const isSameText = earlier !== undefined && before!.text === after?.text;
      if (earlier?.leaves === 'claim' && !isSameText && (earlier.request !== call.request || !after))
        runs[earlier.request]!.lostBy ??= call;
      if (!after) return;
      writers.set(after, call);
      call.livesMs = after.expiresAt - at;
      call.leaves = isSameText ? earlier.leaves : charge || chargeIdIn(after) ? 'answer' : 'claim';
      const named = knowsByCharge && charge?.outcome?.kind === 'answered' && chargeIdIn(after);
      if (named && !finals.has(run.payment))
        finals.set(run.payment, { named, event: call.effectIn!, expiresAt: after.expiresAt });
    },
    knownFor(payment, at) {
      const final = finals.get(payment);
      return final && at < final.expiresAt ? final : null;
    },
    forgottenAt: () => lastWriteAt + dayMs,
  };
}

/** The handler's latest charge call before this call, if it had settled by then. */
function chargeHeardBefore(call: Call, { calls }: Run): Call | undefined {
  const { id, issuedIn } = call.repeats ?? call;
  const charge = calls.findLast((other) => other.verb === 'charge' && other.id < id);
  return charge?.outcome && charge.settledIn <= issuedIn ? charge : undefined;
}

/** The id of a charge that stands anywhere in the entry. */
export const chargeIdIn = ({ text }: Entry): string | undefined => /\bch_\d+/.exec(text)?.[0];
