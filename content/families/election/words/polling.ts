/** What repeats in an election: a candidate's tries, and the leases or sessions that they leave behind. */
import type { Polling } from '#content/words/polls.ts';
import { inLine, member } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import { counted } from '#contract/text/counted.ts';
import type { Span, Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { causeOf, actionsOf, listIn, serviceLane } from './facts.ts';

/** `hold` is "lease" or "session". */
export const electionPolling = (hold: string): Polling => ({
  isClient: (trace, lane) => lane < serviceLane(trace),
  nameOf: (trace, { type, body }) => spelt(trace, inLine(member(body, 'brief') ?? type, 18)),
  gistOf: (round) => (round.some(isNews) || changesTheContest(round) ? null : JSON.stringify(round.map(gistOf))),
  leftovers: {
    among: unusedExpiries,
    inWords: (events) => counted(events.flatMap(actionsOf).length, `unused ${hold} expires`, `unused ${hold}s expire`),
  },
});

const routineKinds = ['start', 'timer', 'receive', 'local'];
const newsCauses = ['stop', 'cut', 'heal', 'deadline', 'expiry', 'neighbour', 'write', 'end'];
const newsActions = ['lead', 'follow', 'stopped', 'escaped'];

const isNews = (event: TraceEvent): boolean =>
  !routineKinds.includes(event.kind) ||
  newsCauses.includes(causeOf(event)) ||
  actionsOf(event).some(({ kind }) => newsActions.includes(kind));

/** A try may queue behind other claims, and withdraw its own. Making the only claim or removing another is news. */
function changesTheContest(round: readonly TraceEvent[]): boolean {
  const made = new Set(round.flatMap((event) => objectsOf(event, 'made')));
  return round.some(
    (event) =>
      objectsOf(event, 'removed').some((claim) => !made.has(claim)) ||
      (objectsOf(event, 'made').length > 0 && listIn(event.state, 'claims').length === 1),
  );
}

const objectsOf = (event: TraceEvent, action: string): string[] =>
  actionsOf(event).flatMap(({ kind, what }) => (kind === action ? [what] : []));

/** Ignores numbers, and the names of new claims: each try may have a new lease, revision or znode. */
function gistOf(event: TraceEvent): unknown {
  const messages = (event.sent ?? []).map(({ type, body }) => {
    const isRefusal = member(body, 'refuses') === true;
    return isRefusal ? type : inLine(member(body, 'brief'), 40).replace(/\d+/g, '');
  });
  const actions = actionsOf(event).map(({ kind, what }) => ('claims' in event.state ? kind : what));
  return [event.node, event.state['role'], messages, actions];
}

/** "B3", as actions and claims name it. */
const nameOf = ({ name }: Span): string => name.split(' ').at(-1)!;

/**
 * The leases or sessions that held a claim. Another stays only if a cited event begins or ends it, or if a cited node
 * renews it, because renewing the wrong one may be the mistake.
 */
export function spansInUse({ events, spans = [] }: Trace, cited: ReadonlySet<number>): Span[] {
  const citedEvents = [...cited].flatMap((index) => events[index] ?? []);
  const citedLanes = new Set(citedEvents.map(({ node }) => node));
  const used = new Set([
    ...events.flatMap(({ state }) => listIn(state, 'claims').map((claim) => member(claim, 'hold'))),
    ...citedEvents.flatMap((event) => actionsOf(event).map(({ what }) => what)),
  ]);
  return spans.filter((span) => used.has(nameOf(span)) || (span.renewed.length > 0 && citedLanes.has(span.node)));
}

/** A node may still be counting on its newest lease or session, so that one's expiry is news even without a claim. */
function unusedExpiries(trace: Trace, kept: ReadonlySet<number>): number[] {
  const inUse = new Set(spansInUse(trace, kept));
  const abandoned = new Set<string>();
  const newest = new Map<number, Span>();
  for (const span of trace.spans ?? []) {
    const older = newest.get(span.node);
    if (older?.end && span.since < older.end.at && !inUse.has(older)) abandoned.add(nameOf(older));
    newest.set(span.node, span);
  }
  const isUnused = (event: TraceEvent): boolean =>
    causeOf(event) === 'expiry' &&
    !event.sent &&
    actionsOf(event).every(({ kind, what }) => kind === 'ended' && abandoned.has(what));
  return trace.events.flatMap((event, index) => (isUnused(event) ? [index] : []));
}
