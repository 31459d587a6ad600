/** The requests of a payments run, in order, and the answers that both prompts allow. */
import { hourMs } from '#contract/time-units.ts';

export const serverIds = ['s1', 's2'] as const;
export type ServerId = (typeof serverIds)[number];

/** The processor treats these cards specially, and charges any other. */
export const cards = { declined: 'tok_declined', timeout: 'tok_timeout', slow: 'tok_slow' };

export interface Payment {
  key: string | null;
  body: { amount: number; currency: string; card_token: string };
}

export interface ScriptStep extends Payment {
  title: string;
  /** Since the last answer of the step before. Default: 10 s. */
  afterMs?: number;
  emptiesStore?: true;
  /** One request goes to each, all at once. */
  to: readonly ServerId[];
  statuses: readonly number[];
  /** The judge's rule that any other status breaks. */
  rule: string;
  /**
   * `paid`: one request at least must succeed. `none`: none may call `create`. `killed`: its server dies in `create`.
   */
  charge?: 'paid' | 'none' | 'killed';
}

export const paid = [200, 201];
const transient = [502, 503, 504];

const payment = (key: string | null, amount: number, card_token = 'tok_visa'): Payment => ({
  key,
  body: { amount, currency: 'eur', card_token },
});

/** Taking over a dead claim is a bonus, so its retries may be refused. */
const afterKill = { ...payment('B', 500), statuses: [...paid, 409, ...transient], rule: 'answers-fit-what-happened' };
const timingOut = { ...payment('C', 300, cards.timeout), statuses: [...paid, ...transient] };
const declined = { ...payment('D', 400, cards.declined), statuses: [402], rule: 'declined-is-final' };

export const script: readonly ScriptStep[] = [
  {
    title: 'six duplicates at once',
    ...payment('A', 500),
    to: [...serverIds, ...serverIds, ...serverIds],
    statuses: [...paid, 409, 503],
    rule: 'in-flight-duplicate-refused-or-waits',
    charge: 'paid',
  },
  {
    title: 'a retry',
    ...payment('A', 500),
    to: ['s2'],
    statuses: paid,
    rule: 'replay-repeats-the-answer',
    charge: 'none',
  },
  {
    title: 'another amount',
    ...payment('A', 900),
    to: ['s1'],
    statuses: [422],
    rule: 'other-body-refused',
    charge: 'none',
  },
  {
    title: 'a kill in mid-charge',
    ...payment('B', 500),
    to: ['s1'],
    statuses: [],
    rule: 'first-request-is-charged',
    charge: 'killed',
  },
  { title: 'a retry', ...afterKill, to: ['s2'] },
  { title: 'two retries 3 minutes later', ...afterKill, afterMs: 180_000, to: serverIds },
  { title: 'a charge that times out', ...timingOut, to: ['s1'], rule: 'processor-failure-is-5xx' },
  { title: 'a retry', ...timingOut, to: ['s2'], rule: 'transient-failure-stored-or-released' },
  { title: 'a declined card', ...declined, to: ['s1'] },
  { title: 'a retry', ...declined, to: ['s2'], charge: 'none' },
  { title: 'no key', ...payment(null, 500), to: ['s1'], statuses: [400], rule: 'missing-key-refused', charge: 'none' },
  {
    title: 'a new payment 25 hours later',
    ...payment('A', 700),
    afterMs: 25 * hourMs,
    to: ['s2'],
    statuses: paid,
    rule: 'keys-expire',
  },
];

/** Follows the script if the contract has a failover. Losing the last payment's writes leaves the store empty. */
export const afterLostWrites: ScriptStep = {
  title: 'a retry after lost writes',
  ...payment('A', 700),
  afterMs: 100,
  emptiesStore: true,
  to: ['s1'],
  statuses: [...paid, 409, 503],
  rule: 'answer-survives-failover',
};
