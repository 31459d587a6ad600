/** What this kata's own rules read from the table's records and from the calls that write them. */
import { diedCharging } from '#content/families/payments/suite/rules/dead-claims.ts';
import { settledBy, writerOf } from '#content/families/payments/suite/rules/facts.ts';
import { Unreadable } from '#content/families/payments/world/arguments.ts';
import { hashOf } from '#content/families/payments/world/hash.ts';
import type { History } from '#content/families/payments/world/history.ts';
import type { Call, Run } from '#content/families/payments/world/runs.ts';
import { bodies, staleMs } from '#content/families/payments/world/schedule.ts';
import type { Entry } from '#content/families/payments/world/store-service.ts';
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

/**
 * The call that took over the record of a server that died before its charge, if that record could have led to one. The
 * proof is that its taker charged on the same record, with only the body's hash and the time renewed.
 */
export function lossBeforeCharge(owner: Run, history: History): Call | null {
  const { lostBy, end, creates } = owner;
  if (!lostBy?.after || end.kind !== 'killed' || creates.length > 0 || !hasOneRecord(owner, history)) return null;
  const taker = history.runs[lostBy.request]!;
  const charge = taker.creates.find(({ id }) => id > lostBy.id);
  if (!charge || taker.storeCalls.some(({ wrote, id }) => wrote && lostBy.id < id && id < charge.id)) return null;
  const form = recordForm(lostBy.before!, owner);
  return form !== null && form === recordForm(lostBy.after, taker) ? lostBy : null;
}

/** An entry's record without its writer's hash and time. Null if the time is no reading of the clock, but perhaps a mark. */
function recordForm({ record, text }: Entry, { startMs, arrivedAt, endedAt, plan }: Run): string | null {
  const writtenAt = record!.createdAt - startMs;
  if (writtenAt < arrivedAt || writtenAt > endedAt) return null;
  const untimed = JSON.stringify(JSON.parse(text), ['requestHash', 'status', 'response']);
  return record!.response === null ? untimed.replace(hashOf(bodies[plan.body]), '') : null;
}

/**
 * Whether an update is a takeover as the prompt describes it, however many records the handler keeps. It expects the
 * `createdAt` of an abandoned record of the body, under which a server died charging. Its request read no other such
 * record, and turned to no other key after this one, so nothing suggests that the claim is elsewhere.
 */
export function isPlainTakeover(update: Call, history: History): boolean {
  const { wrote, before, storeKey, issuedAt, request } = update;
  const { plan, startMs, storeCalls } = history.runs[request]!;
  const awaitsAnswer = (entry: Entry | null): boolean =>
    entry?.record!.status === 'in_progress' && entry.text.includes(hashOf(bodies[plan.body]));
  if (!wrote || !awaitsAnswer(before) || !diedCharging(history.runs[writerOf(before, history)!.request]!)) return false;
  const { createdAt } = before!.record!;
  if (updateIn(update)?.expected !== createdAt || startMs + issuedAt - createdAt <= staleMs) return false;
  const firstLook = storeCalls.find((call) => call.storeKey === storeKey)!;
  return storeCalls.every(
    (call) =>
      call.storeKey === storeKey || (call.id < firstLook.id && !(call.verb === 'read' && awaitsAnswer(call.seen))),
  );
}

/** Whether the call wrote a mere log entry: one of several records, which no request reads, changes or deletes. */
export function writesALog({ storeKey, request }: Call, history: History): boolean {
  const isOnlyInserted = history.calls.every((call) => call.storeKey !== storeKey || call.name === 'insert');
  return isOnlyInserted && !hasOneRecord(history.runs[request]!, history);
}

/** The claim that a request found on its key when it arrived. */
export function claimFound({ found, arrivedAt, startMs }: Run): 'none' | 'young' | 'abandoned' {
  if (found?.record!.status !== 'in_progress') return 'none';
  return arrivedAt - (found.record.createdAt - startMs) > staleMs ? 'abandoned' : 'young';
}
