/** What a payments run found: each request's answer, the money that moved, and the rules that these break. */
import { isDeepStrictEqual } from 'node:util';
import { withOr } from '#contract/text/lists.ts';
import { canonicalJson } from '#grader/check/canonical-json.ts';
import type { Judged } from '../outcome.ts';
import { paid, type ScriptStep } from './script.ts';

export interface Movement {
  id: string;
  amount: number;
  currency: string;
  cardToken: string;
}

/** One call of `create`. Times are the clock's `skippedMs`. */
export interface Create {
  fromMs: number;
  toMs: number;
  moved?: Movement;
}

export type PaymentAnswer = { kind: 'answered'; status: number; body: unknown } | { kind: 'killed' | 'unanswered' };

export interface Played {
  step: ScriptStep;
  requests: { node: string; answer: PaymentAnswer; creates: readonly Create[] }[];
}

export interface Findings extends Judged {
  steps: (Pick<ScriptStep, 'title' | 'key' | 'body'> & { answers: (PaymentAnswer & { node: string })[] })[];
  charges: (Movement & { key: string | null; node: string })[];
}

type Violation = Judged['violations'][number];

export const movedTwice = 'money-moves-once-per-key';

const movedBy = (creates: readonly Create[]): Movement[] => creates.flatMap(({ moved }) => moved ?? []);
const answered = ({ requests }: Played) => requests.flatMap(({ answer }) => (answer.kind === 'answered' ? answer : []));

export function findingsOf(played: readonly Played[]): Findings {
  const payments = Map.groupBy(
    played.filter(({ step }) => step.key !== null),
    ({ step }) => `${step.key} ${step.body.amount}`,
  );
  return {
    steps: played.map(({ step: { title, key, body }, requests }) => ({
      title,
      key,
      body,
      answers: requests.map(({ node, answer }) => ({ node, ...answer })),
    })),
    charges: played.flatMap(({ step: { key }, requests }) =>
      requests.flatMap(({ node, creates }) => movedBy(creates).map((moved) => ({ key, node, ...moved }))),
    ),
    violations: [...payments.values().flatMap(checkPayment), ...played.flatMap((one) => checkStep(one) ?? [])],
  };
}

/** `steps` have one key and one body. */
function* checkPayment(steps: readonly Played[]): Generator<Violation, undefined> {
  const { key, body } = steps[0]!.step;
  const broken = (rule: string, fact: string): Violation => ({ rule, message: `Key ${key}: ${fact}.` });
  const creates = steps.flatMap(({ requests }) => requests.flatMap((request) => request.creates));
  const moved = movedBy(creates);
  const finals = steps.flatMap(answered).filter(({ status }) => [...paid, 402].includes(status));

  if (moved.length > 1) yield broken(movedTwice, `money moved ${moved.length} times`);
  creates.sort((one, other) => one.fromMs - other.fromMs);
  if (creates.some(({ fromMs }, at) => at > 0 && fromMs < creates[at - 1]!.toMs))
    yield broken('one-create-at-a-time', 'two calls of create were in flight at once');
  if (
    moved.some(
      ({ amount, currency, cardToken }) => !isDeepStrictEqual({ amount, currency, card_token: cardToken }, body),
    )
  )
    yield broken('charge-is-what-was-asked', 'the charge has another amount, currency or card than the request');
  const namesCharge = (said: unknown) => moved.some(({ id }) => id === (said as { id?: unknown } | null)?.id);
  if (finals.some((answer) => paid.includes(answer.status) && !namesCharge(answer.body)))
    yield broken('answer-names-a-charge', 'the body.id of a success names no charge for this key and body');
  if (new Set(finals.map((answer) => canonicalJson(answer))).size > 1)
    yield broken('replay-repeats-the-answer', 'two final answers differ in status or body');
}

function checkStep(played: Played): Violation | undefined {
  const { key, title, statuses, rule, charge } = played.step;
  const subject = key === null ? 'Without a key' : `Key ${key}, ${title}`;
  const broken = (id: string, fact: string): Violation => ({ rule: id, message: `${subject}: ${fact}.` });
  const got = answered(played).map(({ status }) => status);
  const wrong = got.find((status) => !statuses.includes(status));

  if (played.requests.some(({ answer }) => answer.kind === 'unanswered'))
    return broken('every-request-answered', 'the handler did not answer within 10 minutes');
  if (wrong !== undefined)
    return broken(rule, `the handler answered ${wrong} instead of ${withOr(statuses.map(String)) || 'charging'}`);
  if (charge === 'paid' && !got.some((status) => paid.includes(status)))
    return broken('first-request-is-charged', 'no request succeeded');
  if (charge === 'none' && played.requests.some(({ creates }) => creates.length > 0))
    return broken(statuses === paid ? 'no-reprocessing' : rule, 'the handler called create, which it must not do here');
  return undefined;
}
