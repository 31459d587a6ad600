/** What this kata's own rules read from the table's records and from the calls that write them. */
import { settledBy } from '#content/families/payments/suite/rules/facts.ts';
import { Unreadable } from '#content/families/payments/world/arguments.ts';
import type { History } from '#content/families/payments/world/history.ts';
import type { Call, Run } from '#content/families/payments/world/runs.ts';
import { staleMs } from '#content/families/payments/world/schedule.ts';
import type { TableCall } from '../../world/arguments.ts';

/** The call's arguments, if it is a well-formed update. */
export const updateIn = ({ name, parsed }: Call): (TableCall & { name: 'update' }) | null =>
  name === 'update' && !(parsed instanceof Unreadable) ? (parsed as TableCall & { name: 'update' }) : null;

/** The `createdAt` that an insert or update writes, or null if it writes none. */
export function createdAtOf(call: Call): number | null {
  const { parsed } = call;
  if (call.name === 'insert' && !(parsed instanceof Unreadable))
    return (parsed as TableCall & { name: 'insert' }).written.record.createdAt;
  const createdAt = updateIn(call)?.changes.createdAt;
  return typeof createdAt === 'number' ? createdAt : null;
}

/** The call that last changed the record under this call's key, before this one took effect. */
export function lastWriteBefore({ storeKey, effectIn }: Call, { calls }: History): Call | undefined {
  const writes = calls.filter((call) => call.wrote && call.storeKey === storeKey && call.effectIn! < effectIn!);
  return writes.sort((a, b) => a.effectIn! - b.effectIn!).at(-1);
}

/**
 * Whether the requests for this payment wrote only one record. If they wrote several, any of them may be a mere counter,
 * log or note of the body, so only the shared rules apply, which go by conduct.
 */
export function hasOneRecord({ payment }: Run, { calls, runs }: History): boolean {
  const writes = calls.filter(({ wrote, request }) => wrote && runs[request]!.payment === payment);
  return writes.every(({ storeKey }) => storeKey === writes[0]!.storeKey);
}

/**
 * The call that took over or deleted the claim under which `owner` charged. A record on which its writer did not charge
 * may have been waiting for an update to lock it.
 */
export function lossOfClaim(owner: Run, history: History): Call | null {
  const { lostBy, storeCalls, creates } = owner;
  if (!lostBy || !hasOneRecord(owner, history)) return null;
  const claim = storeCalls.find(({ wrote, after }) => wrote && after === lostBy.before)!;
  const nextWrite = storeCalls.find(({ wrote, effectIn }) => wrote && effectIn! > claim.effectIn!);
  const restsOnClaim = (charge: Call): boolean =>
    !settledBy(charge, claim.issuedIn) && (!nextWrite || charge.id < nextWrite.id);
  return creates.some(restsOnClaim) ? lostBy : null;
}

/** The claim that a request found on its key when it arrived. */
export function claimFound({ found, arrivedAt, startMs }: Run): 'none' | 'young' | 'abandoned' {
  if (found?.record!.status !== 'in_progress') return 'none';
  return arrivedAt - (found.record.createdAt - startMs) > staleMs ? 'abandoned' : 'young';
}
