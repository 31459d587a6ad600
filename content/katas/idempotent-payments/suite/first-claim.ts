/** What the static checks need to know about the handler. */
import type { Steps } from '#grader/check/steps.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { onePayment } from '#content/families/payments/world/play/payments-world.ts';
import type { TableCall } from '../world/arguments.ts';
import { table } from '../world/table.ts';

/** The first record that the handler inserts for a payment, as texts for `static/claim.ts`. None if it inserts none. */
export function* firstClaim(subject: Subject): Steps<Record<string, string>> {
  const { calls } = yield* onePayment(table, subject);
  for (const call of calls) {
    const deed = call.deed as TableCall;
    if (deed.name !== 'insert') continue;
    const { requestHash } = JSON.parse(deed.written.text) as { requestHash: string };
    return {
      claimKey: deed.key.slice(0, 1_000),
      claimHash: requestHash.slice(0, 1_000),
      claimResponse: deed.written.record.response === null ? 'null' : 'given',
    };
  }
  return {};
}
