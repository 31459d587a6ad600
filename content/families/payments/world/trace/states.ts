/** The `state` of a trace's events: a request's order and progress, and the store's entries. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { clip, moneyText } from '../phrases.ts';
import type { Call, Run } from '../runs.ts';
import { bodies, letter } from '../schedule.ts';
import type { Entry } from '../store-service.ts';

type State = TraceEvent['state'];

export const requestState = ({ index, plan }: Run): State => ({
  request: letter(index),
  key: plan.key,
  amount: moneyText(bodies[plan.body]!.amount, bodies[plan.body]!.currency),
  ...(bodies[plan.body]!.card_token === bodies[0].card_token ? {} : { card: bodies[plan.body]!.card_token }),
  ...(plan.reordered ? { members: 'in another order' } : {}),
  ...(plan.proxied ? { headers: 'a proxy’s, too' } : {}),
});

export function settledState({ name, outcome }: Call, result: string): State {
  if (outcome?.kind === 'answered') return { [name]: result };
  return { [name]: outcome?.kind === 'failed' ? outcome.code : 'refused' };
}

export function endState({ end, plan }: Run): State {
  switch (end.kind) {
    case 'answered':
      return { answer: end.response.status, body: JSON.parse(end.response.body), ...(plan.lost ? { lost: true } : {}) };
    case 'misanswered':
      return { answer: `unreadable: ${end.words}` };
    case 'rejected':
      return { answer: 'rejected', error: end.error };
    case 'killed':
    case 'unanswered':
      return { answer: 'none' };
  }
}

export const storeState = ({ entries }: { entries: readonly Entry[] }): State =>
  Object.fromEntries(
    entries.map(({ key, text, record }) => [
      key,
      record?.response ? `${record.status}, ${record.response.status}` : (record?.status ?? clip(text)),
    ]),
  );
