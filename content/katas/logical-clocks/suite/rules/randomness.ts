/** Rules over many traces: randomness must really decide, and must reach every possibility. */
import { at, Citation, finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { kinds } from '../../world/kinds.ts';
import { sendsOf, type Line } from '../../world/simulated.ts';
import type { ScriptedTick } from './scripted-tick.ts';
import type { Simulated } from './simulate.ts';

export interface Runs {
  /** The program's function that was called. */
  simulate: unknown;
  ticks: number;
  processes: number;
  /** A run that is wrong by itself, and so ended the batch. */
  spoilt: Simulated | null;
  /** Empty if a run was spoilt. */
  traces: readonly (readonly Line[])[];
  /** Traces of runs whose random sequences start like the first run's and then diverge. */
  branches: readonly (readonly Line[])[];
  scripted: ScriptedTick | null;
}

/** How many random numbers a branch shares with the first run. */
export const shared = 24;

/** How many events of one run a counterexample shows. One run cannot show what is missing from many. */
export const shown = 12;
const beginning = new Citation(shown - 1, 'the start of one run is shown');

/** A lone process has nothing to choose. */
const hasChoices = ({ processes, traces }: Runs): boolean => processes > 1 && traces.length > 0;

export const everyKindOccurs = defineRule<Runs>({
  id: 'every-kind-occurs',
  title: 'Every process has every kind of event',
  headline: 'A process never had one kind of event',
  explanation:
    'A simulation tests only what it lets happen. If a process never sends or never receives, that part of its clock goes untested.',
  source: 'the task: “every process has every kind of event”',
  reached: hasChoices,
  check({ ticks, processes, traces }) {
    const possible = processes > 1 ? kinds : (['local'] as const);
    for (let process = 0; process < processes && traces.length > 0; process++) {
      const kind = possible.find(
        (kind) => !traces.some((lines) => lines.some((line) => line.kind === kind && line.process === process)),
      );
      if (kind)
        return finding`In ${traces.length} runs of ${ticks} ticks with processes = ${processes}, process ${process} never had a ${kind} event (${beginning}).`;
    }
    return null;
  },
});

/** One "sender receiver" per delivered message. */
const linksUsed = (lines: readonly Line[]): string[] =>
  sendsOf(lines).flatMap((sentAt, index) =>
    sentAt === undefined ? [] : [`${lines[sentAt]!.process} ${lines[index]!.process}`],
  );

export const everyPairExchangesMessages = defineRule<Runs>({
  id: 'every-pair-exchanges-messages',
  title: 'Every process gets messages from every other',
  headline: 'One process never heard from another',
  explanation:
    'If two processes never talk, the simulation leaves out every execution in which one learns directly from the other.',
  source: 'the task: “every process receives from every other”',
  reached: hasChoices,
  check({ ticks, processes, traces }) {
    const seen = new Set(traces.flatMap(linksUsed));
    for (let from = 0; from < processes && traces.length > 0; from++)
      for (let to = 0; to < processes; to++)
        if (from !== to && !seen.has(`${from} ${to}`))
          return finding`In ${traces.length} runs of ${ticks} ticks with processes = ${processes}, process ${to} never received a message from process ${from} (${beginning}): a send must be able to go to any other process.`;
    return null;
  },
});

/**
 * Half the rate that equal odds give is acceptable. A share below this one is not bad luck: over this many runs, a
 * correct solution falls that low less than once in a million.
 */
const leastShare = 0.3;

export const anyProcessMayComeNext = defineRule<Runs>({
  id: 'any-process-may-come-next',
  title: 'Each tick picks a random process',
  headline: 'The next process was not picked at random',
  explanation: 'Real processes don’t take turns. Any of them can act next, including the one that just did.',
  source: 'the task: “every process acts directly after every process”',
  reached: hasChoices,
  check: (runs) => rareSuccessorIn(runs, leastShare),
});

function rareSuccessorIn({ ticks, processes, traces }: Runs, shareMin: number): Finding | null {
  const after = Array.from({ length: processes }, () => new Array<number>(processes).fill(0));
  for (const lines of traces)
    for (let index = 1; index < lines.length; index++) after[lines[index - 1]!.process]![lines[index]!.process]! += 1;
  for (let process = 0; process < processes && traces.length > 0; process++) {
    const turns = after[process]!.reduce((sum, times) => sum + times, 0);
    for (let next = 0; next < processes; next++) {
      const times = after[process]![next]!;
      if (times > 0 && times * processes >= turns * shareMin) continue;
      const share = times === 0 ? 'none' : `only ${times}`;
      const whose = next === process ? 'another of its own' : `one of process ${next}`;
      return finding`In ${traces.length} runs of ${ticks} ticks with processes = ${processes}, ${share} of process ${process}’s ${turns} events came right before ${whose} (${beginning}): each tick must pick a random process.`;
    }
  }
  return null;
}

/** Identifies a trace. Its stamps follow from the rest, and would take longer to write out. */
const choicesIn = (lines: readonly Line[]): string =>
  lines.map(({ process, kind, message = '' }) => `${process}${kind[0]!}${message}`).join();

export const randomnessDecides = defineRule<Runs>({
  id: 'randomness-decides',
  title: 'Different random sequences give different traces',
  headline: 'Different random numbers gave the same trace',
  explanation:
    'A simulation that never calls `random()`, or calls it only once to seed its own generator, explores few executions however often it runs.',
  source: 'the task: “Draw every choice from `random()`”',
  reached: hasChoices,
  check({ ticks, processes, traces, branches }) {
    if (traces.length === 0 || processes === 1) return null;
    const runs = `runs of ${ticks} ticks with processes = ${processes}`;
    const different = new Set(traces.map(choicesIn)).size;
    if (different === 1)
      return finding`${traces.length} ${runs}, each with a different sequence from random(), gave the same trace (${beginning}).`;
    if (different < traces.length)
      return finding`${traces.length} ${runs}, each with a different sequence from random(), gave only ${different} different traces (${beginning}): every choice must come from random().`;
    const first = choicesIn(traces[0]!);
    if (branches.some((lines) => choicesIn(lines) === first))
      return finding`Two ${runs} had the same first ${shared} numbers from random() and different ones after that, but gave the same trace (${beginning}): every choice must come from random(), not only the first ones.`;
    return null;
  },
});

export const queuedMessagesArrive = defineRule<Runs>({
  id: 'queued-messages-arrive',
  title: 'Any queued message can be received',
  headline: 'Messages never waited, or never arrived',
  explanation:
    'Messages that wait, pile up and still arrive are what makes events concurrent, and what a merge has to cope with.',
  source: 'the task: “receives one of its queued messages”',
  reached: ({ processes, traces }) => processes === 2 && traces.length > 0,
  check: (runs) => stuckQueueIn(runs, leftMany),
});

function stuckQueueIn({ ticks, processes, traces }: Runs, leftMax: number): Finding | null {
  // Only with two processes does a trace reveal the receiver of a message that never arrives.
  if (processes !== 2 || traces.length === 0) return null;
  const taken = traces.map(takenFromQueues);
  const never = (what: string, rule = 'a process must be able to receive a queued message') =>
    finding`In ${traces.length} runs of ${ticks} ticks with processes = 2, ${what} (${beginning}): ${rule}.`;
  const count = (what: keyof Taken) => taken.reduce((sum, of) => sum + of[what], 0);
  if (count('alone') === 0) return never('no process ever received the only message in its queue');
  if (count('otherwise') === 0)
    return never(
      'no process ever had a local event or a send while a message was queued for it',
      'a process must be free to leave a message waiting',
    );
  if (count('crowded') === 0)
    return never(
      'no queue ever held two messages',
      'a process must be free to send while earlier messages are still in flight',
    );
  if (count('olderLeft') + count('newerLeft') === 0)
    return never('no process ever received from a queue that held several messages');
  if (count('older') + count('newer') === 0)
    return never(
      'a process that received one of several queued messages never received the others',
      'neither a send nor a receive may drop them from the queue',
    );
  // A simulation that always takes the oldest message skips only newer ones, and vice versa.
  for (const [which, left] of [
    ['older', 'olderLeft'],
    ['newer', 'newerLeft'],
  ] as const)
    if (count(which) === 0 && count(left) > leftMax)
      return never(
        `no process ever received a message that it had skipped for ${which === 'older' ? 'a newer' : 'an older'} one`,
      );
  return null;
}

/** Whether a batch's first runs keep the rules above, with a wide margin for those that count. */
export const keepsRulesEasily = (runs: Runs): boolean =>
  [randomnessDecides, everyKindOccurs, everyPairExchangesMessages].every((rule) => !rule.check(runs)) &&
  !rareSuccessorIn(runs, 2 * leastShare) &&
  !stuckQueueIn(runs, 0);

export const everyTickIsRandom = defineRule<Runs>({
  id: 'every-tick-is-random',
  title: 'Every tick is left to chance',
  headline: 'A tick was not left to chance',
  explanation:
    'A scripted opening, stretch or ending hides the executions that it rules out, such as those that end with messages still in flight.',
  source: 'the task: “Every tick is left to chance”',
  reached: hasChoices,
  check: ({ ticks, processes, traces, scripted }) =>
    scripted &&
    finding`In ${traces.length} runs of ${ticks} ticks with processes = ${processes}, the event ${at(scripted.tick)} ${scripted.how}. One of the runs is shown.`,
});

/** If this many messages were skipped in the same way and all stayed queued, it is not chance. */
const leftMany = 40;

/** Counts from one trace of two processes. */
interface Taken {
  /** Receives of a message that was alone in the queue. */
  alone: number;
  /** Other events of a process that had a message queued. */
  otherwise: number;
  /** Sends to a process that already had a message queued. */
  crowded: number;
  /**
   * Messages that stayed queued while a newer (or an older) one was received, and how many of them were received later.
   */
  olderLeft: number;
  newerLeft: number;
  older: number;
  newer: number;
}

function takenFromQueues(lines: readonly Line[]): Taken {
  const queues = [new Map<number, number>(), new Map<number, number>()] as const;
  const left = { older: new Set<number>(), newer: new Set<number>() };
  const taken: Taken = { alone: 0, otherwise: 0, crowded: 0, olderLeft: 0, newerLeft: 0, older: 0, newer: 0 };
  lines.forEach(({ process, kind, message }, tick) => {
    const queue = queues[process]!;
    if (kind === 'send' && queues[1 - process]!.set(message!, tick).size > 1) taken.crowded += 1;
    if (kind !== 'receive') {
      if (queue.size > 0) taken.otherwise += 1;
      return;
    }
    if (queue.size === 1) taken.alone += 1;
    for (const which of ['older', 'newer'] as const) if (left[which].has(message!)) taken[which] += 1;
    const sentAt = queue.get(message!)!;
    queue.delete(message!);
    for (const [other, at] of queue) left[at < sentAt ? 'older' : 'newer'].add(other);
  });
  return { ...taken, olderLeft: left.older.size, newerLeft: left.newer.size };
}
