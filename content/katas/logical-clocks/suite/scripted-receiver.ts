/** Finds sends whose receiver is not left to chance, because the receivers take turns or an opening fixes them. */
import { badLuckMax, type Sample, type ScriptedTick } from './scripted-tick.ts';
import { type Line, sendsOf } from './simulated.ts';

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
}

const stretchTicks = 25;

/** What a program might work out the receiver from, besides the sender. `alike` completes "every message that it sent …". */
const clues: readonly { alike: string; of: (send: Send) => number | undefined }[] = [
  { alike: 'at that tick', of: ({ tick }) => tick },
  { alike: 'after as many earlier sends', of: ({ earlier }) => earlier },
  { alike: 'after as many sends of its own', of: ({ earlierOwn }) => earlierOwn },
  { alike: 'after a message with the same receiver as the previous one here', of: ({ previousTo }) => previousTo },
  // Long runs are too few to compare tick by tick.
  { alike: `in that stretch of ${stretchTicks} ticks`, of: ({ tick }) => Math.floor(tick / stretchTicks) },
];

/** A send whose receiver follows from a clue in every run, or null. */
export function scriptedReceiverIn({ processes, runs }: Sample, luckMax = badLuckMax): ScriptedTick | null {
  if (processes < 3) return null;
  const sends = runs.flatMap(sendsIn);
  // Odds may be uneven, so expect only half of the variety that the simulation shows overall.
  const chance = varietyOf(processes, sends) / 2;
  for (const { alike, of } of clues)
    for (const [clue, group] of Map.groupBy(sends, of)) {
      if (clue === undefined || (1 - chance) ** repeatsIn(group) >= luckMax) continue;
      const { run, tick, from } = group.find(({ to }) => to !== undefined)!;
      const how = `was a send. Every message that process ${from} sent ${alike} arrived at the same process, if at all, so the receiver is not left to chance`;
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
  const receivers: number[] = [];
  sendsOf(run).forEach((sentAt, tick) => {
    if (sentAt !== undefined) receivers[sentAt] = run[tick]!.process;
  });
  const sends: Send[] = [];
  const sentBy: number[] = [];
  run.forEach(({ kind, process: from }, tick) => {
    if (kind !== 'send') return;
    const earlierOwn = sentBy[from] ?? 0;
    sentBy[from] = earlierOwn + 1;
    sends.push({
      run,
      tick,
      from,
      to: receivers[tick],
      earlier: sends.length,
      earlierOwn,
      previousTo: sends.at(-1)?.to,
    });
  });
  return sends;
}
