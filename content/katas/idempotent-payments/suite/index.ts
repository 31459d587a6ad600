/** Payments on an ideal table: all that payments share, with rules that read its records, and two more exports. */
import { rulesWith } from '#content/families/payments/suite/rules/order.ts';
import { scenariosOn, settings } from '#content/families/payments/suite/scenarios.ts';
import { handlerStages } from '#content/families/payments/suite/stages.ts';
import { onePayment } from '#content/families/payments/world/play/payments-world.ts';
import type { Steps } from '#grader/check/steps.ts';
import type { StepCheck } from '#grader/kit/stages.ts';
import { defineSuite } from '#grader/kit/suite.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { TableCall } from '../world/arguments.ts';
import world, { failureModesStage, tableStage } from '../world/index.ts';
import { table } from '../world/table.ts';
import { claims, failureModesHold, fourFailureModes } from './play.ts';
import { noClaimLeftBehind } from './rules/claims.ts';
import { completedIsTerminal } from './rules/completed.ts';
import { givenLateTakeovers } from './rules/late-takeovers.ts';
import * as takeovers from './rules/takeovers.ts';
import * as times from './rules/times.ts';
import { exactExpiry } from './schedules.ts';
import { handlerUnder30Lines, schemaIsAValidTable } from './static/rules.ts';

const rules = rulesWith({ 'calls-as-agreed': [noClaimLeftBehind], 'one-create-at-a-time': [completedIsTerminal] }, [
  times.keysLiveForADay,
  times.keysExpire,
  times.callsAsAgreed,
  takeovers.leftClaimKeepsItsBody,
  takeovers.youngClaimLeftAlone,
  takeovers.oneCreateAtATime,
  takeovers.noReprocessing,
]);
const laterRules = { retries: [completedIsTerminal.id], failures: [noClaimLeftBehind.id] };
const bonus = takeovers.staleClaimRecovered;

const handling = scenariosOn(table, [...rules.map(givenLateTakeovers), bonus], {
  directed: [['last-second', 'A key expires to the millisecond', exactExpiry]],
  omits: {
    because: 'The contract knows one way for a store call to fail, and promises that it has no effect.',
    matches: ({ troubles }) => troubles.some((trouble) => 'how' in trouble),
  },
});

/** The lesson asks for one true row before it asks for four. */
const predictsAFailure: StepCheck = {
  started: failureModesStage.started,
  plays: () => claims.directed,
  rules: [failureModesHold.id],
};

export default defineSuite({
  ...world,
  ...settings,
  scenarios: [...handling, claims],
  stages: [
    ...handlerStages(table, handling, { laterRules, staticRules: [handlerUnder30Lines.id] }),
    { ...tableStage, staticRules: [schemaIsAValidTable.id] },
    { ...failureModesStage, scenarios: [claims], needs: ['handler'], checks: [predictsAFailure] },
  ],
  evidence: firstClaim,
  rules: [...rules, failureModesHold, fourFailureModes, { id: bonus.id, bonus: true }],
});

/** The first record that the handler inserts for a payment, as texts for `static/claim.ts`. None if it inserts none. */
export function* firstClaim(subject: Subject): Steps<Record<string, string>> {
  const { calls } = yield* onePayment(table, subject);
  for (const call of calls) {
    const parsed = call.parsed as TableCall;
    if (parsed.name !== 'insert') continue;
    const { requestHash } = JSON.parse(parsed.written.text) as { requestHash: string };
    return {
      claimKey: parsed.key.slice(0, 1_000),
      claimHash: requestHash.slice(0, 1_000),
      claimResponse: parsed.written.record.response === null ? 'null' : 'given',
    };
  }
  return {};
}
