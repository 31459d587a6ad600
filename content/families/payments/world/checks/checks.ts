/**
 * The public checks: harm that anyone can see in the diagram. They say far less than the judge's rules, and keep silent
 * wherever the contract gives a handler a choice.
 */
import type { Breach } from '#contract/game/steering.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { mark } from '#grader/kit/world/summary.ts';
import { amountOf, bodyText, clip, errorText, moneyText, Name, name } from '../phrases.ts';
import { isFinal, sameResponse } from '../responses.ts';
import type { Call, Run } from '../runs.ts';
import { bodies, letter } from '../schedule.ts';
import type { Evidence } from './evidence.ts';

interface Check extends Pick<Breach, 'check' | 'rule' | 'harm'> {
  /** Yields its breaches, earliest first. They cite happenings. */
  find(evidence: Evidence): Generator<Finding, void>;
}

const sumOf = ({ moved }: Call): string => moneyText(moved!.amount, moved!.currency);

function pays({ moved }: Call, { plan }: Run): boolean {
  const { amount, currency, card_token } = bodies[plan.body]!;
  return moved!.amount === amount && moved!.currency === currency && moved!.cardToken === card_token;
}

/** The first breach of each check that has one, worst harm first. */
export const failedChecks = (evidence: Evidence) =>
  checks.flatMap(({ find, ...check }) => {
    const [found] = find(evidence);
    return found ? [{ ...check, found }] : [];
  });

const checks: readonly Check[] = [
  {
    check: 'charged-twice',
    rule: 'One key, at most one charge',
    harm: 'Charged twice',
    *find({ charges, isOnePayment }) {
      for (const second of charges) {
        const first = charges.find(({ request }) => isOnePayment(request, second.request, second.effectIn!));
        if (!first || first === second) continue;
        const [one, other] = [first, second].map((call) => `${sumOf(call)} for request ${letter(call.request)}`);
        yield finding`The card was charged ${one!}${mark(first.effectIn!)}, and then ${other!}${mark(second.effectIn!)}, although the client sent one key.`;
      }
    },
  },
  {
    check: 'paid-without-money',
    rule: '“Paid” means that money has moved',
    harm: 'Paid without money',
    *find({ successes }) {
      for (const { run, event, charged } of successes)
        if (charged.length === 0)
          yield finding`${Name(run)} told the client that ${amountOf(run.plan)} was paid${mark(event)}, but nothing had been charged for its key.`;
    },
  },
  {
    check: 'wrong-receipt',
    rule: '“Paid” is about the payment that was asked for',
    harm: 'The wrong receipt',
    *find({ successes }) {
      for (const { run, event, charged } of successes) {
        const [first] = charged;
        if (!first || charged.some((call) => pays(call, run))) continue;
        const [asked, got] =
          sumOf(first) === amountOf(run.plan) ? [bodyText(run), 'another card'] : [amountOf(run.plan), sumOf(first)];
        yield finding`${Name(run)} told the client that ${asked} was paid${mark(event)}, but the processor had charged ${got}${mark(first.effectIn!)}.`;
      }
    },
  },
  {
    check: 'declined-but-charged',
    rule: '“Declined” means that no money has moved',
    harm: 'Declined, yet charged',
    *find({ answers, isOnePayment }) {
      for (const { run, response, event, charged } of answers) {
        const charge = charged.find((call) => pays(call, run) && isOnePayment(call.request, run.index, event));
        if (charge && response.status === 402)
          yield finding`${Name(run)} told the client that the card was declined${mark(event)}, but it had been charged ${sumOf(charge)}${mark(charge.effectIn!)}.`;
      }
    },
  },
  {
    check: 'answers-differ',
    rule: 'A final answer never changes',
    harm: 'Two different answers',
    *find({ answers, isOnePayment }) {
      const finals = answers.filter(({ response }) => isFinal(response));
      for (const second of finals) {
        const first = finals.find(
          ({ run, couldSave }) =>
            couldSave &&
            run.plan.body === second.run.plan.body &&
            isOnePayment(run.index, second.run.index, second.event),
        );
        if (!first || first.event > second.event || sameResponse(first.response, second.response)) continue;
        const [one, other] = [first, second].map(
          ({ run, response }) => `${name(run)} answered ${response.status} ${clip(response.body)}`,
        );
        yield finding`For one payment, ${one!}${mark(first.event)} and ${other!}${mark(second.event)}.`;
      }
    },
  },
  {
    check: 'finished-then-repeated',
    rule: 'A finished payment never starts again',
    harm: 'A finished payment restarted',
    *find({ guardedCalls }) {
      for (const { request, known, issuedIn } of guardedCalls)
        if (known)
          yield finding`The store had saved this payment’s final answer${mark(known.event)}, yet request ${letter(request)} asked for a charge again${mark(issuedIn)}.`;
    },
  },
  {
    check: 'two-at-once',
    rule: 'One key, one charge in flight',
    harm: 'Two charges at once',
    *find({ guardedCalls }) {
      for (const { request, rival, issuedIn } of guardedCalls)
        if (rival)
          yield finding`Request ${letter(request)} asked for a charge${mark(issuedIn)} while ${letter(rival.request)}’s charge for that key was on its way${mark(rival.issuedIn)}.`;
    },
  },
  {
    check: 'no-status',
    rule: 'A handler always ends with a status',
    harm: 'No usable answer',
    *find({ ends }) {
      for (const { run, said, event } of ends) {
        if (said?.kind === 'rejected')
          yield finding`${Name(run)}’s handler threw ${errorText(said.error)}${mark(event)}.`;
        if (said?.kind === 'misanswered') yield finding`${Name(run)}’s ${clip(said.words)}${mark(event)}.`;
      }
    },
  },
];
