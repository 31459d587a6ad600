import { expect, test } from 'vitest';
import { shorterSchedules, smallerSchedules } from '#content/families/cluster/suite/shrinking.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { atOnce } from '#grader/check/steps.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import { traceOf } from '../../world/execution.ts';
import { Player } from '../../world/player.ts';
import { asData, type LogSchedule } from '../../world/schedule.ts';
import { LogTimeline } from '../../world/timeline.ts';
import type { Turn } from '../../world/turn.ts';
import type { Books } from '../rules/books.ts';
import suite from '../index.ts';
import { played } from '../play.ts';
import { figureTwoWith } from '../testing/judging.ts';
import { directed } from './directed.ts';
import { seeded } from './seeded.ts';

/** The calls that the contract rules out. It shares no code with the judge's own check. */
function unfairCalls(books: Books): Turn[] {
  const { turns, schedule } = books;
  const rank = ({ found: { log } }: Turn) => 1_000 * (log.at(-1)?.term ?? 0) + log.length;
  const { cuts = [] } = traceOf(books);
  const areApart = (one: Turn, other: Turn) =>
    cuts.some(
      ({ from, to, since, until = Infinity }) =>
        from === one.node && to === other.node && since <= one.at && one.at < until,
    );
  return turns.filter((turn) => {
    const { call, before, event } = turn;
    if (!call) return false;
    const last = turns.slice(0, event).findLast(({ node }) => node === turn.node)!;
    if (last.kind === 'crash' || last.kind === 'pause') return true;
    if (call.method === 'tick' || call.method === 'propose') return before.state !== 'Leader';
    if (Number(call.given[0]) <= before.currentTerm) return true;
    if (call.method === 'follow') return false;
    const voters = turns.slice(event - Math.floor(schedule.world.ids.length / 2), event);
    const votes = (voter: Turn) =>
      voter.call?.method === 'follow' && voter.call.given[0] === call.given[0] && rank(voter) <= rank(turn);
    return (
      before.state === 'Leader' ||
      !voters.every((voter) => votes(voter) && !areApart(voter, turn) && !areApart(turn, voter))
    );
  });
}

test.each(solutionsOf('raft-log'))(
  '$file gets only fair calls and passes, however a schedule is shrunk @slow',
  ({ source }) => {
    const program = inProcessProgram(source);
    const subject = subjectOf(program);
    const player = new Player();
    const random = randomOf(73);
    for (let walk = 0; walk < byDepth(12, 1_000); walk++) {
      let schedule: LogSchedule | undefined = random.chance(0.3) ? random.pick(directed) : seeded(random);
      for (let step = 0; step < 6 && schedule; step++) {
        const books: Books = atOnce(played(player, schedule, subject, silent));
        expect(unfairCalls(books)).toEqual([]);
        const session = suite.open(program, {
          seed: 1,
          schedules: 1,
          replay: { seed: firstSeed, schedule: asData(schedule) },
        });
        session.explore(1);
        expect(session.conclude()).toMatchObject({ kind: 'explored', violations: [] });
        const [lossier = books.schedule]: Iterable<LogSchedule> = shorterSchedules(books);
        schedule = random.pick([lossier, ...smallerSchedules(books, null).take(60)]);
      }
    }
  },
);

/** A replay searches long for the origin of any other seed. */
const firstSeed = randomOf(1).split(0).uint32();

test('every directed schedule stays within the limits of a replay', () => {
  const program = inProcessProgram(figureTwoWith());
  for (const schedule of directed) {
    const replay = { seed: firstSeed, schedule: asData(schedule) };
    expect(() => suite.open(program, { seed: 1, schedules: 1, replay })).not.toThrow();
  }
});

function callsIn(story: LogTimeline): string[] {
  const { world, ...rest } = story.end();
  const schedule = { ...rest, world: { ...world, endAt: world.calmAt } };
  const { turns } = atOnce(played(new Player(), schedule, subjectOf(inProcessProgram(figureTwoWith())), silent));
  return turns.flatMap(({ call, node }) => (call ? `${call.method} ${node}` : []));
}

test('a replaced leader gets ticks until it learns of the higher term, and none after', () => {
  const story = new LogTimeline(3).elect(2).elect(0).tick(3, { node: 2 });
  expect(callsIn(story)).toEqual(['follow 0', 'lead 2', 'follow 1', 'lead 0', 'tick 2']);
});

test('nobody is elected without a running and connected majority', () => {
  expect(callsIn(new LogTimeline(3).crash(2).split(0).elect(0).propose().tick())).toEqual([]);
});
