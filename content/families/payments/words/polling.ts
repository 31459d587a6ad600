/** What repeats in payments: a duplicate's polls while it waits, and a handler's retries of the store. */
import type { Polling } from '#content/words/polls.ts';
import { member } from '#content/words/reading.ts';
import { typeInLine } from '#content/words/spelling.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { isRequest } from './calls.ts';

export const paymentsPolling: Polling = {
  isClient: ({ lanes }, lane) => isRequest(lanes?.[lane]),
  nameOf: (trace, { type = 'call' }) => typeInLine(trace, type, 18),
  gistOf(round) {
    if (round.some(isNews)) return null;
    // A lock that a round takes and releases has a new owner and expiry each time. Any other write must match.
    const lastWrites = new Map(round.map(({ ledger }) => [member(ledger?.record, 'key'), ledger?.record]));
    const isUndone = (record: unknown): boolean => member(lastWrites.get(member(record, 'key')), 'gone') === true;
    return JSON.stringify(
      round.map(({ sent = [], ledger }) => [
        sent.map(({ type, body }) => [type, member(body, 'key')]),
        isUndone(ledger?.record) ? null : ledger,
      ]),
    );
  },
};

/** A charge, a fault or a response. */
const isNews = ({ kind, message, sent = [], state }: TraceEvent): boolean =>
  [message, ...sent].some((one) => one?.type === 'create') ||
  kind === 'crash' ||
  kind === 'restart' ||
  (kind === 'local' && 'answer' in state);
