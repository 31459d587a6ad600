/** The terminal's words for payments on a real store: its own commands, and what each did. */
import {
  callWords,
  failureOf,
  isAsked,
  isError,
  isFailover,
  replyInWords,
  sendsAgain,
} from '#content/families/payments/words/calls.ts';
import { keyInShort } from '#content/families/payments/words/orders.ts';
import {
  changesIn,
  expiryInWords,
  undoneIn,
  valueInShort,
} from '#content/families/payments/words/own-format/entries.ts';
import { remarksOn } from '#content/families/payments/words/own-format/notes.ts';
import { store as dynamodb } from '#content/katas/payments-on-dynamodb/words/words.ts';
import { store as redis } from '#content/katas/payments-on-redis/words/words.ts';
import { enumerated } from '#content/words/reading.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

/** The package grades without the generated list of words, so this names the stores itself. */
const storeOn = ({ lanes }: Trace, node: number) => [redis, dynamodb].find(({ lane }) => lane === lanes?.[node]);

/** Like the next two, it returns null for anything that does not concern such a store. */
export function storeMessageText(trace: Trace, message: TraceMessage, isWhole: boolean): string | null {
  const store = storeOn(trace, message.to) ?? storeOn(trace, message.from);
  if (!store) return null;
  const on = { trace, store };
  if (!isAsked(trace, message)) return isError(message) ? failureOf(on, message).label : replyInWords(on, message);
  const { listed, detail } = callWords(on, message);
  return isWhole && detail ? `${listed} ${detail}` : listed;
}

export function storeEventText(trace: Trace, event: TraceEvent): string | null {
  if (sendsAgain(event)) return 'SDK hears nothing';
  return storeOn(trace, event.node) && isFailover(event) ? 'failover' : null;
}

export function storeStateText(trace: Trace, event: TraceEvent): string | null {
  if (sendsAgain(event)) return '';
  if (!storeOn(trace, event.node)) return null;
  const changes = changesIn(event).flatMap(({ key, record }) =>
    record
      ? [`${keyInShort(key, 28)} = ${valueInShort(record.value!)}`, expiryInWords(record, event.at)]
      : [`${keyInShort(key, 28)} is gone`],
  );
  const undone = isFailover(event) ? [`undoes ${enumerated(undoneIn(event))}`] : [];
  return [...new Set([...undone, ...changes, ...remarksOn(event)])].join(', ');
}
