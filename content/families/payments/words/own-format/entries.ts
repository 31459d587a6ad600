/** Reads entries from the ledger, and shows their values as the handler wrote them. */
import { inLine, isObject, member, numberIn, textIn } from '#content/words/reading.ts';
import { duration } from '#content/words/time.ts';
import { dayMs } from '#contract/time-units.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { type Change, recordIn, type StoredRecord, type Write, writesOf } from '../records.ts';
import type { RecordRow } from '../store-words.ts';

export const entryWrites = (trace: Trace, lane: string): Write[] => writesOf(trace, lane, changesIn);

/** What a call wrote, or a failover restored. */
export const changesIn = ({ ledger }: TraceEvent): Change[] =>
  [ledger?.record, ...listOf(ledger?.restored)].filter(isObject).map((told) => {
    const record = recordIn(told);
    return {
      key: textIn(told, 'key') ?? '',
      record: record && {
        ...record,
        expires: record.expires ?? Infinity,
        gone: numberIn(told, 'deleted') ?? undefined,
        value: textIn(told, 'value') ?? '',
      },
    };
  });

const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

/** The writes that a failover undid, each kind once: "A’s claim". */
export const undoneIn = ({ ledger }: TraceEvent): string[] => [
  ...new Set(listOf(ledger?.undone).map((one) => inLine(one, 20))),
];

const yearMs = 365 * dayMs;

/** Like `duration`, for a time to live, which a wrong unit makes enormous. */
export const lifeInWords = (ms: number): string =>
  ms < 2 * yearMs ? duration(ms) : `${inLine(Math.round(ms / yearMs), 8)} years`;

/** "expires in 24 h". */
export function expiryInWords({ expires }: StoredRecord, at: number): string {
  if (expires === Infinity) return 'never expires';
  return expires! <= at ? 'already expired' : `expires in ${lifeInWords(expires! - at)}`;
}

/** A value with more fields than this takes one row. */
const mostFields = 10;

/** A JSON object gets a row per field. */
export function entryRows(records: readonly StoredRecord[]): RecordRow[] {
  const parsed = new Map(records.map((record) => [record, fieldsOf(record)]));
  const names = new Set([...parsed.values()].flatMap((fields) => Object.keys(fields ?? {})));
  const whole: RecordRow = { name: 'value', read: ({ value }) => value || '""', shorten: valueInShort };
  const field = (name: string): RecordRow => ({
    // The dot keeps a handler's field apart from our own rows.
    name: `.${inLine(name, 14)}`,
    read: (record) => fieldInText(member(parsed.get(record), name)),
    shorten: valueInShort,
  });
  const hasFields = names.size > 0 && names.size <= mostFields && ![...parsed.values()].includes(null);
  return [
    ...(hasFields ? [...names].map(field) : [whole]),
    { name: 'written by', read: ({ by }) => by },
    {
      name: 'expires',
      read: ({ expires }, at) =>
        expires === Infinity ? 'never' : expires! <= at ? 'expired, still there' : `in ${lifeInWords(expires! - at)}`,
    },
  ];
}

/** Text keeps its quotes, since "1" is not 1. JSON in a string gets single ones, and so needs no escapes. */
const fieldInText = (value: unknown): string =>
  typeof value === 'string' && value.includes('"') ? `'${value}'` : (JSON.stringify(value) ?? '–');

function fieldsOf({ value = '' }: StoredRecord): Record<string, unknown> | null {
  try {
    const fields: unknown = JSON.parse(value);
    return isObject(fields) ? fields : null;
  } catch {
    return null;
  }
}

/** A reader tells hashes and UUIDs apart by their start. */
export const valueInShort = (text: string, most = 160): string =>
  inLine(text.slice(0, 2_000).replace(/\b([\da-f]{6})(?:[\da-f]{58}|[\da-f]{2}-[\da-f-]{27})\b/g, '$1…'), most);
