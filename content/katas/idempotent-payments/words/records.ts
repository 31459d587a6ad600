/** This store's records: their writes, from the judge's ledger or else from the calls and answers, and their rows. */
import { isError, resultOf } from '#content/families/payments/words/calls.ts';
import { recordIn, type StoredRecord, type Write, writesOf } from '#content/families/payments/words/records.ts';
import type { RecordRow } from '#content/families/payments/words/store-words.ts';
import { inLine, isObject, member, numberIn, textIn } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import { duration } from '#content/words/time.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { type Call, callOf } from './calls.ts';

export const recordWrites = (trace: Trace): Write[] =>
  writesOf(trace, 'Store', (event, held) => {
    if (!event.message) return [];
    const call = callOf(event.message);
    const told = event.ledger?.record;
    const key = textIn(told, 'key') ?? call.key;
    if (key === null) return [];
    const by = trace.lanes?.[event.message.from]?.split(' ').at(-1) ?? '';
    const record = isObject(told) ? recordIn(told) : written(event, call, held(key), by);
    return record === undefined ? [] : [{ key, record }];
  });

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

export function recordRows(trace: Trace, [newest]: readonly StoredRecord[]): RecordRow[] {
  const createdAt: RecordRow = { name: spelt(trace, 'createdAt'), read: ({ created }) => timeOf(created) };
  const requestHash: RecordRow = {
    name: spelt(trace, 'requestHash'),
    read: ({ hash }) => hash || 'empty',
    shorten: (text) => (text.length > 9 ? `${text.slice(0, 8)}…` : text),
  };
  return [
    { name: 'status', read: ({ status }) => spelt(trace, status) },
    ...(newest?.hash === undefined ? [] : [requestHash]),
    { name: 'written by', read: ({ by }) => by },
    ...(newest?.created === undefined ? [] : [createdAt]),
    { name: 'answer', read: ({ response }) => response ?? spelt(trace, 'null') },
    {
      name: 'expires',
      read: ({ expires }, at) => (expires === null ? '–' : `in ${duration(Math.max(0, expires - at))}`),
    },
  ];
}

/** A handler may write any number, even one from before the execution began. */
const timeOf = (created: number | undefined): string =>
  created === undefined ? '–' : created < 0 ? 'before the start' : duration(created);
