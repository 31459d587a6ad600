/** Reads the arguments of a call to the ideal table. */
import { isObject, part, unfit, Unreadable } from '#content/families/payments/world/arguments.ts';
import { readResponse } from '#content/families/payments/world/responses.ts';
import type { Entry } from '#content/families/payments/world/store-service.ts';

export type TableCall =
  | { name: 'insert'; key: string; written: Row; ttlMs: number }
  | { name: 'get' | 'delete'; key: string }
  | { name: 'update'; key: string; changes: Record<string, unknown>; expected: number | null };

/** A record's JSON, which keeps any fields that a handler adds, and the fields that the judge understands. */
export type Row = Required<Pick<Entry, 'text' | 'record'>>;

export function readCall(name: string, [key, second, third = null]: readonly unknown[]): TableCall | Unreadable {
  if (typeof key !== 'string' || key === '') return unfit('key', key, 'text');
  if (name === 'get' || name === 'delete') return { name, key };
  if (name === 'insert') {
    const written = readRecord(second);
    if (written instanceof Unreadable) return written;
    const ttlMs = part(third, 'ttlMs');
    if (typeof ttlMs !== 'number' || ttlMs <= 0) return unfit('ttlMs', ttlMs, 'a positive number');
    return { name, key, written, ttlMs };
  }
  if (!isObject(second)) return unfit('changes', second, 'an object');
  const expected = third === null ? null : part(third, 'createdAt');
  if (expected !== null && typeof expected !== 'number') return unfit('expected.createdAt', expected, 'a number');
  return { name: 'update', key, changes: second, expected };
}

/** Reads a record that has been through JSON. */
export function readRecord(value: unknown): Row | Unreadable {
  if (!isObject(value)) return unfit('record', value, 'an object');
  const { requestHash, status, response, createdAt } = value;
  if (typeof requestHash !== 'string') return unfit('requestHash', requestHash, 'text');
  if (status !== 'in_progress' && status !== 'completed')
    return unfit('status', status, "'in_progress' or 'completed'");
  if (typeof createdAt !== 'number') return unfit('createdAt', createdAt, 'a number');
  const read = response === null ? null : readResponse(response);
  if (read instanceof Unreadable) return read;
  return { record: { status, response: read, createdAt }, text: JSON.stringify(value) };
}
