/**
 * The checks for the steps in steps.md. In each, the learner's replica plays one role and stand-ins play the other, so
 * that a check needs nothing of a later step.
 */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import type { ScenarioOf } from '#grader/kit/scenario/scenario.ts';
import type { Stage, StepCheck } from '#grader/kit/stages.ts';
import { diskOf, type LogSchedule } from '../world/schedule.ts';
import { led, LogTimeline } from '../world/timeline.ts';
import { commitNeedsMajority, commitNeverFalls, followerCommitsMatched } from './rules/commits.ts';
import { everySaveSafe, startsFromDisk, termSaved } from './rules/disks.ts';
import { entriesStored, everyRequestAnswered, previousEntryChecked, replyNamesMatch } from './rules/followers.ts';
import { indexStaysInLog, leaderOnlyAppends, requestMatchesLog, tickReachesEveryPeer } from './rules/leaders.ts';
import { logReachesEveryone, noFlood, proposalCommits } from './rules/progress.ts';
import { electionsObeyed, higherTermAdopted, olderTermRefused, stateWellFormed } from './rules/terms.ts';

interface Check {
  schedules: LogSchedule[];
  rules: { id: string }[];
}

/** A calm would ask for everything: copies, replies and commits. */
function withoutCalm(story: LogTimeline, start?: Pick<LogSchedule['world'], 'disks'>): LogSchedule {
  const schedule = story.end(start);
  return withWorld(schedule, { endAt: schedule.world.calmAt });
}

const requests = [indexStaysInLog, requestMatchesLog];
const copies = [...requests, noFlood, logReachesEveryone];

const appending: Check = {
  schedules: [withoutCalm(led(3).propose(2)), withoutCalm(led(2).elect(1))],
  rules: [stateWellFormed, startsFromDisk, electionsObeyed, termSaved, leaderOnlyAppends, everySaveSafe],
};

/** The requests are lost, so no reply comes. */
const ticking: Check = {
  schedules: [
    withoutCalm(led(3).mute(0).tick().propose(3).tick().standIns(1, 2)),
    withoutCalm(led(2).mute(0).tick().standIns(1), { disks: [diskOf(1, [1]), null] }),
  ],
  rules: [leaderOnlyAppends, tickReachesEveryPeer, ...requests],
};

const tracking: Check = { schedules: [led(3).propose(3).standIns(1, 2).end()], rules: copies };

const committing: Check = {
  schedules: [
    // A bare majority must do, and half must not.
    new LogTimeline(3).crash(2).standIns(1, 2).end(),
    led(4).propose(2).standIns(1, 2, 3).end(),
    led(1).end(),
  ],
  rules: [stateWellFormed, commitNeedsMajority, commitNeverFalls, proposalCommits],
};

/** Node 2 has missed two committed entries. */
const behind = (): LogTimeline => led(3).split(2).propose(2).tick(2).heal().standIns(0, 1);

/** Node 0 has an entry from its own term, and the next leader has committed another at that index. */
const replaced = (): LogTimeline => led(3).propose().split(0).elect(1).propose().tick().heal().standIns(1, 2);

const learning: Check = {
  schedules: [
    // The leader has committed more than its request brings, or than it shows to match.
    withoutCalm(behind().tick(1, { most: 1 })),
    withoutCalm(replaced().tick(1, { most: 0 })),
    // The first heartbeat arrives again, after a commit.
    withoutCalm(led(2).tick().propose().tick(2).repeat(0, 1, 1).wait(60).standIns(0)),
  ],
  rules: [followerCommitsMatched, commitNeverFalls],
};

const fitting: Check = {
  schedules: [
    // The request starts after the first missed entry.
    ...[1, 0].map((most) => withoutCalm(behind().tick(1, { back: -1, most }))),
    // The log is long enough for the request, but ends in the wrong term.
    withoutCalm(replaced().tick(1, { back: -1, most: 0 })),
  ],
  rules: [everyRequestAnswered, previousEntryChecked, entriesStored, replyNamesMatch, followerCommitsMatched],
};

const refusing: Check = {
  schedules: [
    // A replaced leader sends a request.
    withoutCalm(led(3).split(0).elect(1).heal().tick(1, { node: 0 })),
    // A reply from its last term reaches a leader.
    withoutCalm(led(3).propose().tick().crash(0).restart(0).elect(0).repeat(1, 0, 3).wait(60).standIns(1, 2)),
  ],
  rules: [higherTermAdopted, olderTermRefused, everyRequestAnswered, replyNamesMatch, commitNeedsMajority],
};

/** Only the leader has a log. In the second story, refusals arrive again when there is nowhere left to back up to. */
const backingUp: Check = {
  schedules: [led(2), led(2).tick(2).repeat(1, 0, 2).mute(0).tick(3)].map((story) =>
    story.standIns(1).end({ disks: [diskOf(1, [1, 1]), null] }),
  ),
  rules: copies,
};

const byStage: Readonly<Record<string, Check[]>> = {
  copying: [appending, ticking, tracking],
  committing: [committing],
  'bad-network': [fitting],
  'new-leaders': [refusing, backingUp],
};
const lastByStage: Readonly<Record<string, Check>> = { committing: learning };

export function stageChecks(stage: string, scenario: ScenarioOf<LogSchedule>): Pick<Stage, 'checks' | 'lastCheck'> {
  const bound = ({ schedules, rules }: Check): StepCheck => ({
    plays: () => schedules.map((schedule) => scenario.playOf({ ...schedule, needsStandIns: true })),
    rules: rules.map(({ id }) => id),
  });
  const last = lastByStage[stage];
  return { checks: (byStage[stage] ?? []).map(bound), lastCheck: last && bound(last) };
}
