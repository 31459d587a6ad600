/** Finds sends whose receiver is not left to chance, because it is fixed, takes turns or follows from a receive. */
import { type Line, sendsOf } from '../../world/simulated.ts';
import { badLuckMax, type Sample, type ScriptedTick } from './scripted-tick.ts';

interface Send {
  run: readonly Line[];
  tick: number;
  from: number;
  /** A trace names a receiver only once the message arrives. */
  to: number | undefined;
  /** How many sends came before it in the run, and how many of those had the same sender. */
  earlier: number;
  earlierOwn: number;
  previousTo: number | undefined;
  previousOwnTo: number | undefined;
  /** Whose message the sender received last, if it has received one since its previous send. */
  heardFrom: number | undefined;
}

const stretchTicks = 25;

/** What a program might work out the receiver from, besides the sender. `alike` completes "every message that it sent …". */
const clues: readonly { alike: (clue: number) => string; of: (send: Send) => number | undefined }[] = [
  { alike: () => 'at that tick', of: ({ tick }) => tick },
  { alike: () => 'after as many earlier sends', of: ({ earlier }) => earlier },
  { alike: () => 'after as many sends of its own', of: ({ earlierOwn }) => earlierOwn },
  {
    alike: () => 'after a message with the same receiver as the previous one here',
    of: ({ previousTo }) => previousTo,
  },
  // Long runs are too few to compare tick by tick.
  { alike: () => `in that stretch of ${stretchTicks} ticks`, of: ({ tick }) => Math.floor(tick / stretchTicks) },
  { alike: (from) => `next after hearing from process ${from}`, of: ({ heardFrom }) => heardFrom },
  { alike: (to) => `next after sending to process ${to}`, of: ({ previousOwnTo }) => previousOwnTo },
];

/**
 * A send whose receiver follows from a clue in every run, or null. Each value of a clue is one test, with a false alarm
 * in at most `luckMax` of simulations that keep half their variety there. A verdict makes fewer than 10,000 such tests.
 */
export function scriptedReceiverIn({ processes, runs }: Sample, luckMax = badLuckMax): ScriptedTick | null {
  if (processes < 3) return null;
  const sends = runs.flatMap(sendsIn);
  // Odds may be uneven, so expect only half of the variety that the simulation shows overall.
  const chance = varietyOf(processes, sends) / 2;
  for (const { alike, of } of clues)
    for (const [clue, group] of Map.groupBy(sends, of)) {
      if (clue === undefined || (1 - chance) ** repeatsIn(group) >= luckMax) continue;
      const arrived = group.filter(({ to }) => to !== undefined);
      const { run, tick, from, to } = arrived.sort((a, b) => a.tick - b.tick)[0]!;
      const how = `was a send. Every message that process ${from} sent ${alike(clue)} arrived at process ${to!}, if at all, so the receiver is not left to chance. Draw it afresh for each send`;
      return { tick, how, example: run };
    }
  return null;
}

/** The share of delivered messages that did not go to their sender's most frequent receiver. */
function varietyOf(processes: number, sends: readonly Send[]): number {
  const counts = Array.from({ length: processes }, () => new Array<number>(processes).fill(0));
  for (const { from, to } of sends) if (to !== undefined) counts[from]![to]! += 1;
  const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);
  return 1 - sum(counts.map((row) => Math.max(...row))) / Math.max(1, sum(counts.flat()));
}

/** How often a sender repeated its receiver, or 0 if any sender had two. */
function repeatsIn(sends: readonly Send[]): number {
  const receivers = new Map<number, number>();
  let arrived = 0;
  for (const { from, to } of sends) {
    if (to === undefined) continue;
    if ((receivers.get(from) ?? to) !== to) return 0;
    receivers.set(from, to);
    arrived += 1;
  }
  // Late in a run, only the messages on the fastest links may have arrived.
  return arrived * 2 < sends.length ? 0 : arrived - receivers.size;
}

function sendsIn(run: readonly Line[]): Send[] {
  const sentAts = sendsOf(run);
  const receivers: number[] = [];
  sentAts.forEach((sentAt, tick) => {
    if (sentAt !== undefined) receivers[sentAt] = run[tick]!.process;
  });
  const sends: Send[] = [];
  const latestOf: Send[] = [];
  const heardBy: (number | undefined)[] = [];
  run.forEach(({ kind, process: from }, tick) => {
    const sentAt = sentAts[tick];
    if (sentAt !== undefined) heardBy[from] = run[sentAt]!.process;
    if (kind !== 'send') return;
    const own = latestOf[from];
    const send: Send = {
      run,
      tick,
      from,
      to: receivers[tick],
      earlier: sends.length,
      earlierOwn: own ? own.earlierOwn + 1 : 0,
      previousTo: sends.at(-1)?.to,
      previousOwnTo: own?.to,
      heardFrom: heardBy[from],
    };
    sends.push(send);
    latestOf[from] = send;
    heardBy[from] = undefined;
  });
  return sends;
}
