/** The words of the idempotent payments kata, whose store is a table of records in the contract's format. */
import {
  answerInText,
  askInWords,
  failureOf,
  isError,
  isRequest,
  resultOf,
} from '#content/families/payments/words/calls.ts';
import { requestEvent, type StoreTelling } from '#content/families/payments/words/events.ts';
import { paymentsWords } from '#content/families/payments/words/payments-words.ts';
import type { PaymentsScene } from '#content/families/payments/words/scene.ts';
import type { KataWords } from '#content/words/kata-words.ts';
import type { EventWords } from '#content/words/telling.ts';
import { duration } from '#content/words/time.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { brokenOnTheTable } from './broken.ts';
import { callInWords, callOf, resultWords } from './calls.ts';
import { recordRows, recordWrites } from './records.ts';
import { isOfSource, sourceWords } from './source.ts';

export const store: StoreTelling = {
  lane: 'Store',
  call: callInWords,
  result: resultWords,
  refuses: (_, answer) => resultOf(answer) === 'false',
  failures: { STORE_UNAVAILABLE: { label: 'store unavailable', brief: 'unavailable' } },
  event: storeEvent,
  writes: recordWrites,
  unclaimed: unclaimedCharges,
  rows: recordRows,
  legend: { dashed: 'claim', thick: 'completed record' },
  breaches: brokenOnTheTable,
};

/** A fresh `createdAt` is at most this old when its write arrives. */
const callMsMax = 30_000;

function storeEvent(scene: PaymentsScene, index: number): EventWords {
  const event = scene.trace.events[index]!;
  const { message } = event;
  if (!message) return requestEvent(scene, index);
  const letter = scene.names.short(message.from);
  const action = `Receives ${letter}’s ${askInWords(scene, message)}`;
  const answer = event.sent?.[0];
  const outcome = answerInText(scene, event);
  if (answer && isError(answer)) return { action, outcome, label: [failureOf(scene, answer).label], brief: 'fails' };
  const write = scene.writeAt.get(index);
  if (!write) {
    const refused = answer !== undefined && resultOf(answer) === 'false';
    return { action, outcome, label: refused ? [`refuses ${letter}`] : [], brief: refused ? 'refused' : '' };
  }
  const { record, before } = write;
  if (!record) return { action, outcome, label: ['record deleted', `by ${letter}`], brief: 'deleted' };
  if (record.status === 'completed')
    return { action, outcome, label: ['record completed', record.response ?? 'no answer'], brief: 'completed' };
  const takenOver = before !== null && callOf(message).name === 'update';
  const claim = takenOver ? `claim taken over by ${letter}` : `${letter}’s claim`;
  const ageMs = event.at - (record.created ?? event.at);
  const dated = ageMs > callMsMax ? [`dated ${duration(ageMs)} ago`] : [];
  return { action, outcome, label: [claim, ...dated], brief: `${letter}’s claim` };
}

/** A claim is a request's own insert or update that was answered true. */
function unclaimedCharges({ events, lanes = [] }: Trace): ReadonlySet<number> {
  const holders = new Set<number>();
  const found = new Set<number>();
  for (const { node, kind, message, sent = [] } of events) {
    if (!isRequest(lanes[node])) continue;
    if (kind === 'receive' && message && resultOf(message) === 'true') holders.add(node);
    for (const { id, type } of sent) if (type === 'create' && !holders.has(node)) found.add(id);
  }
  return found;
}

export const words: KataWords = {
  ...paymentsWords(store),
  // An election names its lanes too, and ends them with its fenced resource.
  recognises: (trace) => (trace.lanes !== undefined && trace.lanes.at(-1) !== 'Resource') || isOfSource(trace),
  variantFor: (trace) => (isOfSource(trace) ? sourceWords : undefined),
};
