/** Builds a trace event's `ledger`: what the event did to records and money, according to the judge's books. */
import type { TraceEvent } from '../../../../contract/trace.ts';
import { epochMs } from './environment.ts';
import type { Call, Happening, Run } from './history.ts';
import { moneyText } from './words.ts';
import { letter } from './schedule.ts';
import type { StoredResponse } from './store.ts';

type Ledger = NonNullable<TraceEvent['ledger']>;

/** The ledger of one effect. Null if the call changed no record and moved no money. */
export function ledgerOf({ call, entries }: Happening & { kind: 'effect' }, runs: readonly Run[]): Ledger | null {
  if (call.moved !== null) return { moved: moneyMoved(call, call.moved, runs) };
  if (!call.wrote) return null;
  const entry = entries.find(({ key }) => key === call.storeKey);
  if (entry === undefined) return { record: { key: call.storeKey, gone: true } };
  const { key, status, response, createdAt, expiresAt } = entry;
  const expires = Number.isFinite(expiresAt) ? expiresAt : null;
  const [by, created] = [letter(call.request), createdAt - epochMs];
  return { record: { key, status, by, created, response: response && inShort(response), expires } };
}

function moneyMoved({ request }: Call, move: NonNullable<Call['moved']>, runs: readonly Run[]): Ledger {
  const { id, amount, currency } = move;
  const key = runs[request]?.plan.key ?? null;
  return { charge: id, amount: moneyText(amount, currency), for: letter(request), key };
}

/** A response's status and the charge that it names: "201, ch_1". */
function inShort({ status, body }: StoredResponse): string {
  const charge = /"(ch_\d+)"/.exec(body)?.[1];
  return charge === undefined ? String(status) : `${status}, ${charge}`;
}
