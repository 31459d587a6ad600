/** Builds a trace event's `ledger`: what the event did to records and money, according to the judge's books. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Failover } from '../history.ts';
import { clip, moneyText } from '../phrases.ts';
import type { StoredResponse } from '../responses.ts';
import type { Call, Run } from '../runs.ts';
import { letter } from '../schedule.ts';

export type Ledger = NonNullable<TraceEvent['ledger']>;

/** What a trace says about a store. An empty ledger is left out. */
export interface Bookkeeper {
  effect(call: Call): Ledger;
  /** For a handler's event, in which it made these calls. */
  issued?(calls: readonly Call[]): Ledger;
  failover?(failover: Failover): Ledger;
  /** What a call resolved to, in a few characters. */
  result(call: Call, json: string): string;
}

/** For a store whose contract fixes the format. */
export const recordLedger = (startMs: number): Bookkeeper => ({
  effect: (call): Ledger => (call.wrote ? { record: recordLeftBy(call, startMs) } : {}),
  result: ({ verb, seen }, json) => (verb === 'read' && seen?.record ? seen.record.status : clip(json)),
});

function recordLeftBy({ storeKey: key, after, request }: Call, startMs: number): Ledger {
  if (!after?.record) return { key, gone: true };
  const by = letter(request);
  const expires = Number.isFinite(after.expiresAt) ? after.expiresAt : null;
  const { status, response, createdAt } = after.record;
  const hash = clip((JSON.parse(after.text) as { requestHash: string }).requestHash);
  return { key, hash, status, by, created: createdAt - startMs, response: response && inShort(response), expires };
}

export function moneyMoved({ request }: Call, move: NonNullable<Call['moved']>, runs: readonly Run[]): Ledger {
  const { id, amount, currency } = move;
  const key = runs[request]?.plan.key ?? null;
  return { charge: id, amount: moneyText(amount, currency), for: letter(request), key };
}

/** A response's status and the charge that it names: "201, ch_1". */
function inShort({ status, body }: StoredResponse): string {
  const charge = /"(ch_\d+)"/.exec(body)?.[1];
  return charge === undefined ? String(status) : `${status}, ${charge}`;
}
