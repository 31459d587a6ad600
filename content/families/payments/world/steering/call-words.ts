/** Calls, entries and answers in a few words each, for someone who has not read the contract. */
import { chargeIdIn } from '../conduct-watch.ts';
import { clock, moneyText } from '../phrases.ts';
import type { Call, End } from '../runs.ts';
import { letter } from '../schedule.ts';
import type { Entry } from '../store-service.ts';

export const cut = (text: string, length = 22): string =>
  text.length > length ? `${text.slice(0, length - 1)}…` : text;

/** `create` alone would not say what it creates. */
export const functionName = ({ verb, name }: Call): string => (verb === 'charge' ? 'charge' : name);

export const callName = (call: Call): string => `${letter(call.request)}’s ${functionName(call)}`;

const purposes = { read: 'read the record', add: 'claim the key', write: 'write the record', remove: 'free the key' };

export function purposeOf({ verb, charge, storeKey, repeats }: Call): string {
  if (charge) return `charge ${moneyText(charge.amount, charge.currency)}`;
  if (storeKey === null || verb === 'charge' || verb === 'sleep') return 'with invalid arguments';
  return `${purposes[verb]}${repeats ? ', sent again' : ''}`;
}

/** What a handler does in one turn: "calls insert". */
export function doingText(calls: readonly Call[]): string {
  const call = calls.find(({ verb }) => verb !== 'sleep') ?? calls[0];
  if (!call) return 'calls nothing';
  if (typeof call.parsed === 'number') return `sleeps ${clock(call.parsed)}`;
  return call.verb === 'charge' ? 'asks for a charge' : `calls ${call.name}`;
}

const meanings: Record<number, string> = {
  200: 'paid',
  201: 'paid',
  400: 'no key',
  402: 'declined',
  409: 'busy',
  422: 'key reused',
};

/** "201 paid". */
export const statusText = (status: number): string =>
  `${status} ${meanings[status] ?? (status >= 500 ? 'try again' : '')}`.trim();

export function endText(end: End | null): string {
  if (end?.kind === 'answered') return `answers ${statusText(end.response.status)}`;
  if (end?.kind === 'rejected') return 'throws an error';
  return end?.kind === 'misanswered' ? 'gives a bad answer' : 'runs out of time';
}

export function entryText(entry: Entry | null): string {
  if (!entry) return 'no record';
  const { record, text } = entry;
  if (record) return record.response ? statusText(record.response.status) : record.status.replace('_', ' ');
  const charge = chargeIdIn(entry);
  return charge ? cut(`record with ${charge}`) : cut(text);
}

const failures: Record<string, string> = {
  CARD_DECLINED: 'card declined',
  CHARGE_TIMEOUT: 'timed out',
  TimeoutError: 'timed out',
  KEY_REUSED: 'key reused',
  ConditionalCheckFailedException: 'refused',
  ThrottlingException: 'throttled',
  OOM: 'out of memory',
};

/** What a handler learns from a call that has settled: "insert: true". */
export const heardText = (call: Call): string => cut(`${functionName(call)}: ${resultText(call)}`, 24);

function resultText(call: Call): string {
  const outcome = call.outcome!;
  if (call.verb === 'sleep') return 'over';
  if (outcome.kind === 'misused') return 'TypeError';
  if (outcome.kind === 'failed') return failures[outcome.code] ?? 'unavailable';
  if (outcome.json === undefined) return 'done';
  if (call.verb === 'charge') return (JSON.parse(outcome.json) as { id: string }).id;
  return outcome.json.length > 12 ? 'the record' : outcome.json;
}

/** What the store or the processor does with a call. The title follows its name in a sentence. */
export function effectWords(call: Call, failed: string | null): { title: string; detail: string } {
  const { verb, moved, before, after, seen } = call;
  if (moved) return { title: `charges ${moneyText(moved.amount, moved.currency)}`, detail: `as ${moved.id}` };
  const hasFailed = call.faulted && !call.answerLost && !call.refused;
  if (verb === 'charge') {
    const refusal = failed === 'CARD_DECLINED' ? 'declines the card' : 'knows this key';
    return { title: hasFailed ? 'fails' : refusal, detail: 'no money moves' };
  }
  if (hasFailed) return { title: 'fails', detail: 'nothing changes' };
  if (verb === 'read')
    return { title: seen === before ? 'looks the key up' : 'reads a stale copy', detail: entryText(seen) };
  if (call.refused)
    return { title: `refuses the ${call.name}`, detail: verb === 'add' ? 'the key is taken' : 'its condition fails' };
  if (!after) return { title: before ? 'deletes the record' : 'deletes nothing', detail: 'the key is free' };
  return { title: `saves ${letter(call.request)}’s ${call.leaves ?? 'record'}`, detail: entryText(after) };
}
