/** What the public checks read from the books. An event is a happening's index. */
import type { History } from '../history.ts';
import type { End, Run } from '../runs.ts';
import { keptMs } from '../schedule.ts';

export type Evidence = ReturnType<typeof evidenceOf>;

/** `saidBy` tells how a request's handler ended. */
export function evidenceOf(history: History, saidBy: (run: Run) => End | null) {
  const { runs, calls, ledger, happenings, loss } = history;

  /** Whether two requests share a key that cannot have expired by that event. */
  function isOnePayment(request: number, other: number, event: number): boolean {
    const { payment } = runs[request]!;
    if (payment === null || payment !== runs[other]!.payment) return false;
    return happenings[event]!.at < runs.find((run) => run.payment === payment)!.arrivedAt + keptMs;
  }

  const charges = ledger.toSorted((a, b) => a.effectIn! - b.effectIn!);
  const ends = happenings.flatMap((one, event) =>
    one.kind === 'end' ? [{ run: one.run, said: saidBy(one.run), event }] : [],
  );
  const answers = ends.flatMap(({ run, said, event }) => {
    if (said?.kind !== 'answered') return [];
    const charged = charges.filter(
      ({ request, effectIn }) => effectIn! < event && runs[request]!.plan.key === run.plan.key,
    );
    const couldSave = run.storeCalls.every(
      ({ faulted, issuedIn, settledIn }) => issuedIn > event || (!faulted && settledIn >= 0 && settledIn < event),
    );
    return [{ run, response: said.response, event, charged, couldSave }];
  });
  return {
    isOnePayment,
    charges,
    ends,
    answers,
    successes: answers.filter(({ response: { status } }) => status === 200 || status === 201),
    /** The charge calls that a claim had to guard. It cannot once it has expired, or after a failover. */
    guardedCalls: calls.filter(
      ({ verb, request, issuedIn }) =>
        verb === 'charge' && issuedIn < (loss?.event ?? Infinity) && isOnePayment(request, request, issuedIn),
    ),
  };
}
