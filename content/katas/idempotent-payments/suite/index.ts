/** Payments on an ideal table: all that payments share, with rules that read its records, and two more exports. */
import { defineSuite } from '#grader/kit/suite.ts';
import { rulesWith } from '#content/families/payments/suite/rules/order.ts';
import { chargedWithAClaim } from '#content/families/payments/suite/rules/processing.ts';
import {
  anything,
  everyStore,
  keyChangesHands,
  scenarioOn,
  settings,
} from '#content/families/payments/suite/scenarios.ts';
import { handlerStage } from '#content/families/payments/world/play/payments-world.ts';
import world, { failureModesStage, tableStage } from '../world/index.ts';
import { table } from '../world/table.ts';
import { claims, failureModesHold, fourFailureModes } from './play.ts';
import { expiry, lastSecond } from './schedules.ts';
import { noClaimLeftBehind } from './rules/claims.ts';
import { completedIsTerminal } from './rules/completed.ts';
import * as takeovers from './rules/takeovers.ts';
import * as times from './rules/times.ts';
import { firstClaim } from './first-claim.ts';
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
const bonus = takeovers.staleClaimRecovered;

const play = scenarioOn(table, [...rules, bonus]);
const playLeniently = scenarioOn(table, [chargedWithAClaim, completedIsTerminal]);
const directed = [
  ...everyStore.map(play),
  play(['expiry', 'A key before and after its 24 hours', expiry]),
  playLeniently(['last-second', 'A retry just before the key expires', lastSecond]),
  play(keyChangesHands),
];
const seeded = play(anything);

export default defineSuite({
  ...world,
  ...settings,
  scenarios: [...directed, claims, seeded],
  stages: [
    { ...handlerStage(table), scenarios: [...directed, seeded], staticRules: [handlerUnder30Lines.id] },
    { ...tableStage, staticRules: [schemaIsAValidTable.id] },
    { ...failureModesStage, scenarios: [claims], needs: ['handler'] },
  ],
  evidence: firstClaim,
  rules: [...rules, failureModesHold, fourFailureModes, { id: bonus.id, bonus: true }],
});
