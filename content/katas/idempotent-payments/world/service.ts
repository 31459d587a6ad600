/** An ideal table as a service: every call is atomic, and a record is gone the moment it expires. */
import { Unreadable } from '#content/families/payments/world/arguments.ts';
import { entryOf, expiring, replaced } from '#content/families/payments/world/entries.ts';
import {
  type Entry,
  resolvesTo,
  type StoreAnswer,
  type StoreService,
} from '#content/families/payments/world/store-service.ts';
import { readRecord, type Row, type TableCall } from './arguments.ts';

export interface TableState {
  entries: readonly (Entry & Row)[];
}

const accepted: StoreAnswer = { outcome: resolvesTo(true) };
const refused: StoreAnswer = { outcome: resolvesTo(false), refused: true };

export const service: StoreService<TableState, TableCall> = {
  ...expiring,
  apply(state, call, { now }) {
    const { key } = call;
    const entry = entryOf(state.entries, key);
    const holding = ({ text, record }: Row, expiresAt: number): TableState => ({
      entries: replaced(state.entries, entry, { key, text, expiresAt, record }),
    });
    switch (call.name) {
      case 'get':
        return { state, answer: { outcome: { kind: 'answered', json: entry?.text ?? 'null' } } };
      case 'insert':
        return entry
          ? { state, answer: refused }
          : { state: holding(call.written, now + call.ttlMs), answer: accepted };
      case 'update': {
        if (!entry || (call.expected !== null && call.expected !== entry.record.createdAt))
          return { state, answer: refused };
        const row = readRecord({ ...(JSON.parse(entry.text) as object), ...call.changes });
        if (row instanceof Unreadable) return { state, answer: { outcome: { kind: 'misused', words: row.words } } };
        return { state: holding(row, entry.expiresAt), answer: accepted };
      }
      case 'delete':
        return {
          state: entry ? { entries: replaced(state.entries, entry, null) } : state,
          answer: { outcome: resolvesTo() },
        };
    }
  },
};
