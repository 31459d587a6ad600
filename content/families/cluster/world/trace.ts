/** A cluster's execution as the viewer steps through it: its events, when messages arrive, and which links were cut. */
import type { Cut, Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { withEvents } from '#grader/kit/world/with-events.ts';
import { isOnLink, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate, Flight, Protocol, NodeStep, WorldSchedule } from '#grader/sim/world/schedule.ts';
import type { ClusterAction, ClusterSchedule, Recording, TurnOf } from './recording.ts';

/** A step, with what its kata shows of it. */
export type ShownStep<M, D> = Omit<NodeStep<M, D>, 'call'> &
  Pick<TraceEvent, 'state' | 'ledger' | 'timers' | 'console'>;

/** The schedule must list the fate of every message, in sending order. In the contract, a message must have a `type`. */
export function clusterTrace<M, D>(
  protocol: Protocol<M, D>,
  { ids, fates, faults }: WorldSchedule<D>,
  steps: readonly ShownStep<M, D>[],
): Trace {
  const arrivals = arrivalsOf(steps, fates ?? []);
  const events = steps.map(({ at, node, kind, received, sent, glimpse, ...shown }): TraceEvent => {
    const message = (flight: Flight<M, D>): TraceMessage => {
      const { type, ...body } = protocol.copyMessage(flight.message) as { type: string };
      // A scripted peer's message has no fate: it arrives as soon as it is sent.
      const arrives = arrivals.get(flight.id) ?? (flight === received ? [shownMs(at)] : undefined);
      return { id: flight.id, from: flight.from, to: flight.to, type, body, ...(arrives && { arrives }) };
    };
    return {
      at: shownMs(at),
      node,
      kind,
      ...(received !== null && { message: message(received) }),
      ...(sent.length > 0 && { sent: sent.map(message) }),
      ...shown,
      ...(glimpse && { glimpse }),
    };
  });
  const hasOwnIds = ids.some((id, index) => id !== index);
  const trace: Trace = { nodes: ids.length, ...(hasOwnIds && { ids: [...ids] }), events };
  const cuts = cutsOf(faults);
  return cuts.length === 0 ? trace : withEvents({ ...trace, cuts }, events);
}

/** If the ledger calls an event `malformed` or `unfinished`, its state is still the one from before. */
export function recordedTrace<M, D, S>(
  protocol: Protocol<M, D>,
  { world, standIns }: ClusterSchedule<D, ClusterAction>,
  { turns, fates, crash }: Recording<M, D, S>,
  show: (turn: TurnOf<M, D, S>) => Pick<TraceEvent, 'state' | 'ledger'>,
): Trace {
  const steps = turns.concat(crash?.turn ?? []).map((turn) => {
    const { at, node, kind, received, sent, malformed, printed, glimpse } = turn;
    const shown = show(turn);
    const ledger = {
      ...shown.ledger,
      ...(standIns.includes(node) && { standIn: true }),
      ...(malformed !== null && { malformed: true }),
      ...(crash?.turn === turn && { unfinished: true }),
    };
    return {
      at,
      node,
      kind,
      received,
      sent,
      glimpse,
      state: shown.state,
      ledger,
      ...(printed && { console: printed }),
    };
  });
  return clusterTrace(protocol, { ...world, fates }, steps);
}

/** Rounds a time as messages do, so that the table, the diagram and the message show the same figure. */
export const shownMs = (at: number): number => Math.round(at * 10) / 10;

/** Arrival times by message id: two for a duplicated message, none for a lost one. `fates` must be in sending order. */
function arrivalsOf<M, D>(steps: readonly ShownStep<M, D>[], fates: readonly Fate[]): ReadonlyMap<number, number[]> {
  const arrivals = new Map<number, number[]>();
  let next = 0;
  for (const { at, sent } of steps) {
    for (const { id } of sent) {
      const fate = fates[next++];
      if (fate === undefined) return arrivals;
      const delays = [fate.outcome, fate.duplicate].filter((delay) => typeof delay === 'number');
      arrivals.set(
        id,
        delays.sort((a, b) => a - b).map((delay) => shownMs(at + delay)),
      );
    }
  }
  return arrivals;
}

/** When each direction of a link was cut and healed. `faults` must be in order of time. */
export function cutsOf(faults: readonly WorldFault[]): Cut[] {
  const cuts: Cut[] = [];
  const open = new Map<string, Cut>();
  for (const fault of faults) {
    if (!isOnLink(fault)) continue;
    const { node: from, to } = fault;
    const link = `${from} ${to}`;
    const cut = open.get(link);
    if (fault.kind === 'heal') {
      if (cut !== undefined) cut.until = shownMs(fault.at);
      open.delete(link);
    } else if (fault.kind === 'cut' && cut === undefined) {
      const begun: Cut = { from, to, since: shownMs(fault.at) };
      cuts.push(begun);
      open.set(link, begun);
    }
  }
  return cuts;
}
