/**
 * One execution cannot tell a random timeout from one that is computed from the term, say. So the judge plays the
 * schedule again with other draws, and expects other timeouts. It does not count calls to `random`: a node may use
 * `Math.random`, or seed a generator of its own.
 */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import type { Steps } from '#grader/check/steps.ts';
import { type Log, silent } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Wait } from '../books/book-entries.ts';
import { timeoutDrawnAnew } from '../rules/elections.ts';
import { electing, milliseconds, Name, type Rule, when } from '../rules/rule.ts';
import type { RaftSchedule } from '../schedules/schedule.ts';
import { type Observed, Player } from './player.ts';

/** A node that polls its clock has few possible timeouts, so a shorter series might repeat by chance. */
const seriesLength = 11;
/** Floating-point sums of equal delays differ by less than this. */
const sameWithinMs = 1e-6;

/** Plays a schedule that compares timeouts. Only the first execution is logged, and shown unless the second crashes. */
export function* playedTwice(player: Player, schedule: RaftSchedule, subject: Subject, log: Log): Steps<Observed> {
  const observed = yield* played(player, schedule, subject, log);
  const own = seriesIn(observed);
  if (own.length === 0 || observed.findings.has(timeoutDrawnAnew.id)) return observed;
  const stuck = stuckIn(observed);
  const second = new Player(stuck.length > 0 ? [] : [untilAllDiffer(own)], subject.origins);
  const other = yield* played(second, withOtherDraws(schedule), subject, silent);
  const found = sameWithOtherDraws(own, seriesIn(other), 'first') ?? sameWithOtherDraws(stuck, stuckIn(other), 'last');
  if (found === null) return observed;
  const written = observed.written();
  return { ...observed, written: () => written, findings: new Map(observed.findings).set(timeoutDrawnAnew.id, found) };
}

/** `Math.random` needs no new seed: it carries on from where the first execution left it. */
export function withOtherDraws(schedule: RaftSchedule): RaftSchedule {
  const { ids, drawsOf } = schedule.world;
  return withWorld(schedule, { commonDraws: 0, drawsOf: ids.map((_, node) => (drawsOf?.[node] ?? node) + 1) });
}

/** Ends the second execution once every series has differed, which spares a node that polls its clock many ticks. */
const untilAllDiffer = (own: readonly Wait[][]): Rule => ({
  ...timeoutDrawnAnew,
  check({ node: { waits } }) {
    const differs = (series: readonly Wait[]) =>
      waits
        ?.filter(({ cause }) => cause === series[0]?.cause)
        .slice(0, seriesLength)
        .some((wait, nth) => !same(wait, series[nth]));
    return own.every(differs) ? finding`The timeouts depend on the draws.` : null;
  },
});

const same = (one: Wait, other: Wait | undefined): boolean =>
  one.cause === other?.cause && Math.abs(one.ms - other.ms) < sameWithinMs;

function* played(player: Player, schedule: RaftSchedule, subject: Subject, log: Log): Steps<Observed> {
  return subject.promising ? yield* player.playing(schedule, subject, log) : player.play(schedule, subject, log);
}

/** The waits after each cause of a reset, for the causes that have enough of them to compare. */
function waitsByCause({ happened }: Observed): Wait[][] {
  const groups = Map.groupBy(happened[0]?.node.waits ?? [], ({ cause }) => cause);
  return [...groups.values()].filter(({ length }) => length >= seriesLength);
}

const seriesIn = (observed: Observed): Wait[][] => waitsByCause(observed).map((waits) => waits.slice(0, seriesLength));

/** The last waits for each cause, if they are all equal, as they are once a back-off has reached its cap. */
const stuckIn = (observed: Observed): Wait[][] =>
  waitsByCause(observed)
    .map((waits) => waits.slice(-seriesLength))
    .filter((series) => series.every((wait) => same(wait, series[0])));

/** Finds a series that the node repeated exactly when it had other draws: its timeouts vary, but not by chance. */
function sameWithOtherDraws(
  own: readonly Wait[][],
  others: readonly Wait[][],
  which: 'first' | 'last',
): Finding | null {
  const last = own
    .find((series) => others.some((other) => series.every((wait, nth) => same(wait, other[nth]))))
    ?.at(-1);
  if (last === undefined) return null;
  const { cause, reset, election, ms } = last;
  return finding`${Name(election.node)} ${cause} ${when(reset)}, and started an election ${when(election, electing(election))}, ${milliseconds(ms)} later. When the judge gave it other random numbers, it waited exactly as long after each of the ${which} ${seriesLength} such events. Draw every timeout from random().`;
}
