/** Finds the writes to the idempotency store, from the judge's ledger or else from the calls and their answers. */
import type { Trace, TraceEvent } from '../../../../contract/trace.ts';
import { inLine, isObject, member, numberIn, textIn } from '../../../words/reading.ts';
import { type Call, callOf, isError, resultOf } from './calls.ts';

export interface StoredRecord {
  status: string;
  /** The request that wrote it last: "A". */
  by: string;
  /** Its `createdAt`, in the trace's milliseconds; absent if the trace does not say. */
  created?: number;
  /** "201, ch_1". */
  response: string | null;
  /** In the trace's milliseconds; null if the trace does not say. */
  expires: number | null;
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

export function writesOf({ events, lanes = [] }: Trace): readonly Write[] {
  const store = lanes.indexOf('Store');
  const held = new Map<string, { record: StoredRecord; at: number }>();
  const writes: Write[] = [];
  events.forEach((event, index) => {
    if (event.node !== store || !event.message) return;
    const call = callOf(event.message);
    const told = event.ledger?.record;
    const key = textIn(told, 'key') ?? call.key;
    if (key === null) return;
    const earlier = held.get(key);
    const before = living(earlier?.record, event.at);
    const by = lanes[event.message.from]?.split(' ').at(-1) ?? '';
    const record = isObject(told) ? recordIn(told) : written(event, call, before, by);
    if (record === undefined) return;
    if (record) held.set(key, { record, at: event.at });
    else held.delete(key);
    writes.push({ event: index, key, record, before, beforeAt: before && earlier ? earlier.at : null });
  });
  return writes;
}

/** Null if the record has expired. */
export const living = (record: StoredRecord | undefined | null, at: number): StoredRecord | null =>
  record && (record.expires === null || at < record.expires) ? record : null;

function recordIn(told: Record<string, unknown>): StoredRecord | null {
  if (told.gone === true) return null;
  const created = numberIn(told, 'created');
  return {
    ...(created !== null && { created }),
    status: inLine(told.status, 20),
    by: inLine(told.by, 8),
    response: typeof told.response === 'string' ? inLine(told.response, 20) : null,
    expires: numberIn(told, 'expires'),
  };
}

/** Undefined if the call wrote nothing. */
function written(
  event: TraceEvent,
  call: Call,
  before: StoredRecord | null,
  by: string,
): StoredRecord | null | undefined {
  if (!tookEffect(event, call, before)) return undefined;
  const status = inLine(call.status ?? before?.status, 20);
  switch (call.name) {
    case 'insert': {
      const ttl = numberIn(member(event.message!.body, 'options'), 'ttlMs');
      return { status, by, response: call.response, expires: ttl === null ? null : event.at + ttl };
    }
    case 'update':
      return { status, by, response: call.response ?? before?.response ?? null, expires: before?.expires ?? null };
    case 'delete':
      return null;
    case 'get':
    case 'create':
    case 'other':
      return undefined;
  }
}

/** A killed handler gets no answer, but its call still takes effect. The store's state then shows the result. */
function tookEffect(event: TraceEvent, { name, key }: Call, before: StoredRecord | null): boolean {
  const answer = event.sent?.[0];
  if (answer) return !isError(answer) && resultOf(answer) !== 'false';
  const there = member(event.state, key ?? '') !== undefined;
  return name === 'insert' ? there && !before : name === 'update' ? there : true;
}
