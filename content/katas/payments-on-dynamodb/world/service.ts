/**
 * One DynamoDB table as a service: conditional writes, reads that may be stale, and items that outlive their expiry.
 * The bounds on both delays are this kata's, not Amazon's.
 */
import { entryOf, expiring, replicaOf, type Replicated, written } from '#content/families/payments/world/entries.ts';
import type { Entry, Outcome, StoreService } from '#content/families/payments/world/store-service.ts';
import { dayMs } from '#contract/time-units.ts';
import type { Item } from '../api.d.ts';
import type { DynamoCall, Write } from './arguments.ts';
import { holds } from './conditions.ts';

export type ItemEntry = Entry & { item: Item };

export interface DynamoState extends Replicated<ItemEntry> {
  /** The time since 1970 at which the execution began. */
  startMs: number;
  /** How long after its expiry an item is deleted. At least 1. */
  lateMs: number;
  /** How many of the latest writes a read misses at most, unless it is consistent. */
  behind: number;
}

/** The contract's bounds. Amazon promises neither. */
export const lateMsMax = 2 * dayMs;
const lagMsMax = 2_000;

export const service: StoreService<DynamoState, DynamoCall> = {
  ...expiring,
  apply(state, call, { now }) {
    const entry = entryOf(state.entries, call.key);
    if (call.name === 'getItem') {
      const seen = call.consistent ? entry : entryOf(replicaOf(state, state.behind, now - lagMsMax).entries, call.key);
      const outcome: Outcome = { kind: 'answered', json: seen?.text ?? 'null' };
      return { state, answer: seen === entry ? { outcome } : { outcome, stale: seen } };
    }
    if (call.condition && !holds(call.condition, entry?.item)) {
      const outcome: Outcome = { kind: 'failed', code: 'ConditionalCheckFailedException', item: entry?.text };
      return { state, answer: { outcome, refused: true } };
    }
    const item = itemAfter(call, entry?.item);
    const after = item && entryFor(item, now, state);
    const json = call.name === 'updateItem' ? after!.text : undefined;
    return { state: written(state, entry, after, now), answer: { outcome: { kind: 'answered', json } } };
  },
};

function itemAfter(call: Write, before: Item = { pk: call.key }): Item | null {
  if (call.name !== 'updateItem') return call.name === 'putItem' ? call.item : null;
  const item = { ...before, ...call.changes.set };
  for (const name of call.changes.remove) delete item[name];
  return item;
}

function entryFor(item: Item, now: number, { startMs, lateMs }: DynamoState): ItemEntry {
  const expiresAt = typeof item.expiresAt === 'number' ? item.expiresAt * 1_000 - startMs : Infinity;
  return { key: item.pk, text: JSON.stringify(item), expiresAt, goneAt: Math.max(now, expiresAt) + lateMs, item };
}
