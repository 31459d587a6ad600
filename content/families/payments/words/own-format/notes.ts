/** What a call's result does not reveal: as remarks beside it, and as notes below the state tables. */
import { enumerated, inLine } from '#content/words/reading.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { isError, isFailover, resultOf, sendsAgain } from '../calls.ts';
import { keyInShort } from '../orders.ts';
import { expiredAt, stillThere } from '../records.ts';
import type { PaymentsScene } from '../scene.ts';
import { changesIn, undoneIn } from './entries.ts';

const isReplyLost = ({ sent }: TraceEvent): boolean => sent?.[0]?.arrives?.length === 0;
export const hasFailed = ({ sent }: TraceEvent): boolean => sent?.[0] !== undefined && isError(sent[0]);

/** The entry that a call went by: "A’s claim". */
export const foundIn = ({ ledger }: TraceEvent): string => inLine(ledger?.found ?? 'nothing', 20);

export function remarksOn(event: TraceEvent): string[] {
  if (!event.message) return [];
  const { ledger = {}, sent: [answer] = [] } = event;
  const [change] = changesIn(event);
  const isNamed = answer && resultOf(answer) === ledger.found;
  return [
    ledger.refused === true && (isNamed ? 'write refused' : `finds ${foundIn(event)}`),
    ledger.stale !== undefined && `stale: misses ${inLine(ledger.stale, 20)}`,
    ledger.expired === true && (change ? 'the old one had expired' : 'expired but still there'),
    change !== undefined && (!answer || hasFailed(event)) && 'took effect anyway',
    // Without GET, null would mean the opposite.
    change !== undefined && answer !== undefined && resultOf(answer) === 'null' && 'written',
    isReplyLost(event) && 'reply lost',
    change?.record?.expires === Infinity && 'never expires',
  ].filter((remark) => remark !== false);
}

/** A submission may write thousands of keys. */
const mostKeys = 2;

export function notesAfter({ trace, store, writes, writeAt }: PaymentsScene, index: number): string[] {
  const event = trace.events[index];
  if (!event) return [];
  const { at, ledger = {} } = event;
  const held = new Map(writes.filter((write) => write.event <= index).map(({ key, record }) => [key, record]));
  const lasting = [...held].flatMap(([key, record]) => {
    if (!record || !stillThere(record, at)) return [];
    const name = `The record for ${keyInShort(key, 28)}`;
    if (record.expires === Infinity) return [`${name} has no time to live.`];
    return record.expires! <= at ? [`${name} ${expiredAt(record)}, but ${store.lane} has not deleted it yet.`] : [];
  });
  return [
    isFailover(event) && `The new primary never received ${enumerated(undoneIn(event))}.`,
    sendsAgain(event) && 'The SDK repeats the write by itself. The handler gets only the second answer.',
    writeAt.has(index) && (hasFailed(event) || isReplyLost(event)) && 'The write took effect, but its answer is lost.',
    ledger.stale !== undefined &&
      `The read is stale: it finds ${foundIn(event)}, and misses ${inLine(ledger.stale, 20)}.`,
    ...lasting.slice(-mostKeys),
  ].filter((note) => note !== false);
}
