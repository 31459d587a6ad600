/** Labels for broken rules about timing: elections and heartbeats that come too early, too late or never. */
import { breach, type Breach, type Breaches } from '#content/words/telling.ts';
import { inMilliseconds } from '#content/words/time.ts';
import { bringsBack } from '#contract/verdict/faults.ts';
import { purposeOf } from './messages.ts';
import { earlierWhere, leftOut, type Moment, momentAt, sentTo, standsAs } from './moment.ts';

/** The contract allows one further heartbeat per peer in this many milliseconds. */
const leastBetweenHeartbeats = 20;
/** The contract requires an election within this many milliseconds of a timer reset. */
const mostWithoutElection = 320;
/** Elections in a row that the judge compares. */
const compared = 9;

/** The trace ends with the last event that happened; the six seconds after it are empty. */
export const neverALeader = (): Breach => breach('no leader', 'no leader after this');

export const brokenTiming: Breaches<Moment> = {
  'election-not-early': (moment) => {
    const reset = firstCited(moment);
    if (!reset) return breach('too early', 'election on startup:', standsAs(moment.is));
    return breach('too early', 'candidate too early:', sinceReset(moment, reset));
  },
  'election-not-late': (moment) => {
    const reset = firstCited(moment);
    if (!reset) return breach('no election', 'no election after this');
    const stands = moment.is.term !== moment.was?.term && moment.is.role !== 'follower';
    if (stands) return breach('too late', 'candidate too late:', sinceReset(moment, reset));
    return breach('no election', 'no election in the', `${mostWithoutElection} ms after ${resetInWords(reset)}`);
  },
  'election-timeout-drawn-anew': (moment) => {
    const reset = firstCited(moment);
    if (reset) return breach('predictable', 'predictable timeout:', sinceReset(moment, reset));
    const gaps = gapsBetweenElections(moment);
    if (gaps.length === 0) return null;
    const least = Math.min(...gaps);
    const most = Math.max(...gaps);
    const apart = most - least < 1 ? inMilliseconds(most) : `${Math.round(least)}–${Math.round(most)} ms`;
    return breach('same timeout', `always ${apart} apart:`, standsAs(moment.is));
  },
  'heartbeat-interval': (moment) => {
    // The sentence about a gap cites the heartbeat before it, which may be the last to only one of the peers.
    const cited = firstCited(moment);
    if (cited) return breach('too late', 'heartbeat overdue:', `${gap(cited, moment)} since the last`);
    const to = sentTo(moment, 'beats');
    if (new Set(to).size < to.length) return breach('too many', 'several heartbeats', 'to one node at once');
    const last = earlierWhere(moment, beats);
    if (!beats(moment)) return last && breach('no heartbeat', 'no heartbeat', `for ${gap(last, moment)}`);
    if (last && moment.event.at - last.event.at < leastBetweenHeartbeats)
      return breach('too soon', 'next heartbeat', `after only ${gap(last, moment)}`);
    return breach('no heartbeat', 'then no more heartbeats');
  },
  'heartbeat-on-winning': (moment) =>
    breach(
      'no heartbeat',
      `no heartbeat to node ${leftOut(moment, 'beats')[0] ?? '–'}`,
      `on winning term ${moment.is.term ?? '–'}`,
    ),
  'leader-elected': neverALeader,
};

const beats = (moment: Moment): boolean => sentTo(moment, 'beats').length > 0;

const gap = (from: Moment, to: Moment): string => inMilliseconds(to.event.at - from.event.at);

/** The earlier event that the sentence cites first. For an election, it is the one that reset the timer. */
function firstCited({ scene, index }: Moment): Moment | null {
  const [first] = scene.causes;
  return first === undefined || first === index ? null : momentAt(scene, first);
}

const sinceReset = (moment: Moment, reset: Moment): string => `${gap(reset, moment)} after ${resetInWords(reset)}`;

function resetInWords({ event, was, is }: Moment): string {
  if (event.kind === 'start' || bringsBack(event.kind)) return 'starting';
  if (was?.role === 'leader' && is.role !== 'leader') return 'leading';
  if (event.message && purposeOf(event.message) === 'beats') return 'heartbeat';
  if (was?.role === 'candidate' && is.role === 'follower') return 'yielding';
  if (event.message && purposeOf(event.message) === 'asks') return 'its vote';
  return 'last one';
}

function gapsBetweenElections(moment: Moment): number[] {
  const stands = ({ was, is }: Moment): boolean => is.role === 'candidate' && is.term !== was?.term;
  const gaps: number[] = [];
  for (let one: Moment | null = moment; one && gaps.length < compared;) {
    const earlier: Moment | null = earlierWhere(one, stands);
    if (earlier) gaps.push(one.event.at - earlier.event.at);
    one = earlier;
  }
  return gaps;
}
