/** What Run shows: a leader that is paused beyond its lease, a takeover, and a stop. Nothing is judged. */
import { duration } from '#content/words/time.ts';
import type { RunResult } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';
import { silent } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { defineWorld, type KitWorld } from '#grader/kit/world/world.ts';
import type { Coordination, ElectionTypes } from './coordination.ts';
import { playElection } from './play.ts';
import { letterOf, type Schedule } from './schedule.ts';
import { storyTraceOf } from './story.ts';
import { summaryOf } from './summary.ts';

export const shown: Schedule = {
  seed: 1,
  starts: [0, 400],
  ttlMs: 3_000,
  latencyMs: [20, 20],
  fresh: false,
  faults: [
    { kind: 'pause', at: 1_500, who: 'leader', ms: 4_500 },
    { kind: 'stop', at: 8_000, who: 'leader' },
  ],
  troubles: [],
  lastsMs: 8_000,
  drains: false,
};

/** The world of an election on this service. */
export const electionWorld = (on: Coordination<ElectionTypes>): KitWorld =>
  defineWorld({
    exports: { Candidate: 'class' },
    instead: {
      'to wait': 'environment.sleep, or environment.setTimer(milliseconds, callback)',
      'to repeat': 'a loop that awaits environment.sleep',
      'to cancel': 'environment.clearTimer(timer), or a flag that your code checks after a sleep',
      'the time': 'environment.now()',
      chance: 'environment.random()',
    },
    hearsRejections: true,
    visible: (subject) => visible(on, subject),
  });

function* visible(on: Coordination<ElectionTypes>, subject: Subject): Steps<RunResult> {
  const election = yield* playElection(on, shown, subject, silent);
  const turns = election.events.filter((event) => event.kind === 'turn');
  const complaints = turns.flatMap(({ life, at, actions }) =>
    actions
      .filter((action) => action.kind === 'escaped')
      .map(({ error }) => `An error ended node ${letterOf(life.client)} at ${duration(at)}. ${error}`),
  );
  const trace = storyTraceOf(election);
  return { kind: 'ran', trace, summary: summaryOf(trace), complaints };
}
