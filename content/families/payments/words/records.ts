/** Follows the records that a store holds, write by write. */
import { inLine, numberIn } from '#content/words/reading.ts';
import { duration } from '#content/words/time.ts';
import { dayMs } from '#contract/time-units.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

export interface StoredRecord {
  status: string;
  /** The request that wrote it last: "A". */
  by: string;
  /** Its `createdAt`, in the trace's milliseconds; absent if the trace does not say. */
  created?: number;
  /** Its `requestHash`; absent if the trace does not say. */
  hash?: string;
  /** "201, ch_1". */
  response: string | null;
  /** In the trace's milliseconds: Infinity for never, and null if the trace does not say. */
  expires: number | null;
  /** When the store deletes it, if that is later. */
  gone?: number;
  /** As the handler wrote it, if the format is the handler's own. */
  value?: string;
}

export interface Write {
  /** By index. */
  event: number;
  key: string;
  /** Null if the key was deleted. */
  record: StoredRecord | null;
  /** The record that it replaced. */
  before: StoredRecord | null;
  /** When the replaced record was written; null if there was none. */
  beforeAt: number | null;
}

export type Change = Pick<Write, 'key' | 'record'>;

/** `changesIn` reads one event of the store's lane. `held` gives a key's record just before it. */
export function writesOf(
  { events, lanes = [] }: Trace,
  lane: string,
  changesIn: (event: TraceEvent, held: (key: string) => StoredRecord | null) => Change[],
): Write[] {
  const latest = new Map<string, { record: StoredRecord | null; at: number }>();
  return events.flatMap((event, index) => {
    if (lanes[event.node] !== lane) return [];
    const held = (key: string) => stillThere(latest.get(key)?.record, event.at);
    return changesIn(event, held).map(({ key, record }) => {
      const before = held(key);
      const beforeAt = before && latest.get(key)!.at;
      latest.set(key, { record, at: event.at });
      return { event: index, key, record, before, beforeAt };
    });
  });
}

/** Null once the store has dropped the record because it expired. */
export const stillThere = (record: StoredRecord | undefined | null, at: number): StoredRecord | null =>
  record && at < (record.gone ?? record.expires ?? Infinity) ? record : null;

/** Reads a record from the judge's ledger. */
export function recordIn(told: Record<string, unknown>): StoredRecord | null {
  if (told.gone === true) return null;
  const created = numberIn(told, 'created');
  return {
    ...(created !== null && { created }),
    ...(typeof told.hash === 'string' && { hash: told.hash && inLine(told.hash, 121) }),
    status: inLine(told.status, 20),
    by: inLine(told.by, 8),
    response: typeof told.response === 'string' ? inLine(told.response, 20) : null,
    expires: numberIn(told, 'expires'),
  };
}

/** A handler may write any expiry, even one from before the execution began. */
export const expiredAt = ({ expires }: StoredRecord): string =>
  expires! < 0 ? 'expired before the start' : `expired at ${duration(expires!)}`;

/** A key lives for 24 hours, and may pay only once in that time. */
export const keyLivesMs = dayMs;
