/**
 * Who led when, from what the nodes reported. The contract does not count a paused node, nor its first 20 ms
 * afterwards. A busy machine pauses processes too, so a node counts only while its own beats show that it runs.
 */
import { beatMs, type Report } from './node/messages.ts';

export type Act = Extract<Report, { kind: 'beat' | 'lead' | 'follow' }>;

export interface Fault {
  kind: 'killed' | 'paused' | 'resumed';
  at: number;
}

export interface NodeHistory {
  id: string;
  /** In the order of its reports. A beat follows the timers that were due by its time, so it may be older than they. */
  acts: Act[];
  faults: Fault[];
}

export interface Span {
  from: number;
  to: number;
}

/** From `lead` to `follow`, the node's death or the end of the run. */
export interface Reign extends Span {
  node: string;
  token: number;
  /** The parts in which the node ran, had no timer overdue, and still led. */
  counted: Span[];
  /** When its work wrote to the fenced resource: as it began to lead, at each beat, and as it woke from a pause. */
  writes: number[];
}

/** A longer gap between two beats is a pause, even if the machine caused it. */
const gapMsMax = 5 * beatMs;
/** Counted in beats, because the machine may not let the node run during 20 ms on the clock. */
const graceBeats = 20 / beatMs;

/** Every node's reigns, earliest first. */
export const reignsOf = (nodes: readonly NodeHistory[], endAt: number): Reign[] =>
  nodes.flatMap((node) => reignsOfNode(node, endAt)).sort((one, other) => one.from - other.from);

function reignsOfNode({ id, acts, faults }: NodeHistory, endAt: number): Reign[] {
  const lastAt = faults.find(({ kind }) => kind === 'killed')?.at ?? endAt;
  const reigns: Reign[] = [];
  let reign: Reign | undefined;
  let lastBeat = -Infinity;
  let steadyBeats = 0;
  for (const act of acts) {
    const { at } = act;
    const onTime = at - lastBeat <= gapMsMax;
    if (act.kind === 'lead') {
      reign = { node: id, token: act.token, from: at, to: Math.max(at, lastAt), counted: [], writes: [] };
      reigns.push(reign);
    } else if (act.kind === 'follow' && reign) {
      reign.to = at;
      reign = undefined;
    }

    if (reign && at >= reign.from) {
      reign.writes.push(at);
      if (onTime && steadyBeats >= graceBeats) extend(reign.counted, Math.max(lastBeat, reign.from), at);
    }
    if (act.kind === 'beat') {
      lastBeat = at;
      steadyBeats = onTime ? steadyBeats + 1 : 0;
    }
  }
  for (const { at } of faults.filter(({ kind }) => kind === 'resumed')) {
    const writes = reigns.find(({ from, to }) => from < at && at <= to)?.writes;
    writes?.splice(writes.findLastIndex((earlier) => earlier < at) + 1, 0, at);
  }
  return reigns;
}

function extend(spans: Span[], from: number, to: number): void {
  const last = spans.at(-1);
  if (last && last.to >= from) last.to = to;
  else spans.push({ from, to });
}

/** A leader that stands still for this long may lose its lease. */
const stallMsMin = 1_000;

/** The long pauses that we did not inflict on a leader. Without them, a right timeline could look like two leaders. */
export const stallsOf = (reigns: readonly Reign[], { id, faults }: NodeHistory): Span[] =>
  reigns
    .filter(({ node }) => node === id)
    .flatMap(({ writes, to }) => writes.map((from, index) => ({ from, to: writes[index + 1] ?? to })))
    .filter(
      ({ from, to }) => to - from >= stallMsMin && !faults.some(({ kind, at }) => kind === 'resumed' && at === to),
    );

/** For each two reigns that counted at the same time: the first and the last such moment. */
export function overlapsOf(reigns: readonly Reign[]): (Span & { nodes: [string, string] })[] {
  const overlaps = reigns.flatMap((later, index) =>
    reigns.slice(0, index).flatMap((earlier) => {
      if (earlier.node === later.node || earlier.to < later.from) return [];
      const shared = earlier.counted
        .flatMap((one) =>
          later.counted.map((other) => ({ from: Math.max(one.from, other.from), to: Math.min(one.to, other.to) })),
        )
        .filter(({ from, to }) => from <= to);
      if (shared.length === 0) return [];
      return { nodes: [earlier.node, later.node] as [string, string], from: shared[0]!.from, to: shared.at(-1)!.to };
    }),
  );
  return overlaps.sort((one, other) => one.from - other.from);
}

export interface Refusal {
  node: string;
  token: number;
  /** Of the first refused write, as is `greatest`: the greatest token that the resource had seen. */
  at: number;
  greatest: number;
  writes: number;
}

/** What a resource that refuses any token below the greatest it has seen would have refused, per reign. */
export function refusalsOf(reigns: readonly Reign[]): Refusal[] {
  const writes = reigns.flatMap((reign) => reign.writes.map((at) => ({ at, reign })));
  const refusals = new Map<Reign, Refusal>();
  let greatest = -Infinity;
  for (const { at, reign } of writes.sort((one, other) => one.at - other.at)) {
    const { node, token } = reign;
    greatest = Math.max(greatest, token);
    if (token === greatest) continue;
    const refusal = refusals.get(reign) ?? { node, token, at, greatest, writes: 0 };
    refusals.set(reign, { ...refusal, writes: refusal.writes + 1 });
  }
  return [...refusals.values()];
}

/** The first reign that counts and whose token does not exceed that of another node's earlier reign. */
export function firstLowToken(reigns: readonly Reign[]): { earlier: Reign; later: Reign } | undefined {
  for (const [index, later] of reigns.entries()) {
    const earlier = reigns.find(({ node, token }, at) => at < index && node !== later.node && token >= later.token);
    if (earlier && later.counted.length > 0) return { earlier, later };
  }
  return undefined;
}
