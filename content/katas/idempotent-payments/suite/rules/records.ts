/** What this kata's own rules read from the table's records and from the calls that write them. */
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

/** The claim that a request found on its key when it arrived. */
export function claimFound({ found, arrivedAt, startMs }: Run): 'none' | 'young' | 'abandoned' {
  if (found?.record!.status !== 'in_progress') return 'none';
  return arrivedAt - (found.record.createdAt - startMs) > staleMs ? 'abandoned' : 'young';
}
