/**
 * The judge's idempotency store. It is atomic, runs in virtual time, and holds only text, so it never shares an object
 * with a handler.
 */
import { descriptionInJson } from '../../../../contract/foreign-in-json.ts';
import { described } from '../../../../grader/kit/reading.ts';
import { canonicalText } from './canonical-json.ts';

export interface StoredResponse {
  status: number;
  /** Canonical JSON. */
  body: string;
}

/** The fields of a record that the judge understands. The store preserves any others that a handler adds. */
export interface StoredRecord {
  status: 'in_progress' | 'completed';
  response: StoredResponse | null;
  /** Milliseconds since the epoch, as the handler wrote it. */
  createdAt: number;
  /** The whole record, as JSON. */
  text: string;
}

export interface Entry extends StoredRecord {
  key: string;
  insertedAt: number;
  expiresAt: number;
}

export interface Store {
  insert(key: string, record: StoredRecord, ttlMs: number, now: number): boolean;
  get(key: string, now: number): Entry | null;
  /** False if the entry is missing or `expected` is not its `createdAt`. `Unreadable` if the result is invalid. */
  update(key: string, changes: string, expected: number | null, now: number): boolean | Unreadable;
  delete(key: string): void;
  /** All entries that have not expired. */
  entries(now: number): Entry[];
}

/** Why a value is not a valid record. The words complete "the record's …". */
export class Unreadable {
  readonly words: string;
  constructor(words: string) {
    this.words = words;
  }
}

/** Builds an `Unreadable` that contrasts the value found with the one that the contract requires. */
export const unfit = (what: string, value: unknown, wanted: string): Unreadable =>
  new Unreadable(
    `${what} is ${Array.isArray(value) ? (descriptionInJson(value) ?? 'an array') : described(value)}, not ${wanted}`,
  );

/** Starts an empty store for one execution. It has no clock, so callers pass the virtual time. */
export function createStore(): Store {
  const entries = new Map<string, Entry>();
  const live = (key: string, now: number): Entry | null => {
    const entry = entries.get(key);
    return entry && now < entry.expiresAt ? entry : null;
  };
  return {
    insert(key, record, ttlMs, now) {
      if (live(key, now)) return false;
      entries.set(key, { ...record, key, insertedAt: now, expiresAt: now + ttlMs });
      return true;
    },
    get: live,
    update(key, changes, expected, now) {
      const entry = live(key, now);
      if (!entry || (expected !== null && expected !== entry.createdAt)) return false;
      const record = readRecord({ ...(JSON.parse(entry.text) as object), ...(JSON.parse(changes) as object) });
      if (record instanceof Unreadable) return record;
      entries.set(key, { ...entry, ...record });
      return true;
    },
    delete: (key) => void entries.delete(key),
    entries: (now) => [...entries.values()].filter((entry) => now < entry.expiresAt),
  };
}

/** Reads a record that has been through JSON. */
export function readRecord(value: unknown): StoredRecord | Unreadable {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return unfit('record', value, 'an object');
  const { requestHash, status, response, createdAt } = value as Record<string, unknown>;
  if (typeof requestHash !== 'string') return unfit('requestHash', requestHash, 'text');
  if (status !== 'in_progress' && status !== 'completed')
    return unfit('status', status, "'in_progress' or 'completed'");
  if (typeof createdAt !== 'number') return unfit('createdAt', createdAt, 'a number');
  const read = response === null ? null : readResponse(response);
  if (read instanceof Unreadable) return read;
  return { status, response: read, createdAt, text: JSON.stringify(value) };
}

/** Reads a response that has been through JSON. A body that JSON omits counts as null. */
export function readResponse(value: unknown): StoredResponse | Unreadable {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return unfit('response', value, 'an object');
  const { status, body } = value as Record<string, unknown>;
  if (typeof status !== 'number' || !Number.isInteger(status)) return unfit('response.status', status, 'an integer');
  return { status, body: body === undefined ? 'null' : canonicalText(body) };
}

/** Compares status and body. Bodies are canonical JSON, so the order of their members does not matter. */
export const sameResponse = (a: StoredResponse, b: StoredResponse): boolean =>
  a.status === b.status && a.body === b.body;

/**
 * Whether a handler may store the response and reopen the record later: a transient failure, or the 422 that follows
 * KEY_REUSED, which must give way to the first body.
 */
export const isTransient = (response: StoredResponse | null): boolean =>
  response !== null && (response.status >= 500 || response.status === 422);

/** Whether the response must never change: money moved, or the card was declined. */
export const isFinal = ({ status }: StoredResponse): boolean => status === 200 || status === 201 || status === 402;
