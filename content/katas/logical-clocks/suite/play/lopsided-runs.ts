/**
 * Scenario: one process sends many messages in a row. Ordinary random sequences hardly ever do that, so they miss message
 * numbers that run out and queues that overflow.
 */
import { scenario } from '#grader/kit/scenario/scenario.ts';
import type { Log } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { kindWords } from '../../world/kinds.ts';
import { callSimulate, loadFunction, type ReadTrace } from '../../world/simulated.ts';
import { booksOf } from '../books/clocked.ts';
import { type Dropped, droppedIn, missingFrom } from '../books/dropped.ts';
import { type Lopsided, noMessageDropsOut } from '../rules/lopsided.ts';
import { burstFromData } from '../schedules/data.ts';
import { sequence } from '../schedules/sequences.ts';
import { burstIn, findReceiving, findSending, repeat, type Simulation } from '../schedules/steering.ts';
import { drawSimulated, eventRules } from './simulated-runs.ts';

interface Burst {
  processes: number;
  sender: number;
  sends: number;
}

/** The most that the prompt allows. */
const ticks = 400;
/** A longer burst leaves too few ticks to receive it, and then to wait for stragglers. */
const receivedMax = 140;

const directed: readonly Burst[] = [
  { processes: 2, sender: 0, sends: receivedMax },
  // A range of numbers may belong to a sender, a receiver or a link. The remaining ticks use the neighbouring ranges.
  { processes: 2, sender: 0, sends: 370 },
  { processes: 2, sender: 1, sends: 370 },
  { processes: 3, sender: 0, sends: 330 },
];

export const lopsidedRuns = scenario<Burst, Lopsided>({
  id: 'lopsided-runs',
  title: 'simulate() with a random sequence that makes one process send again and again',
  directed,
  share: 0,
  seeded: () => directed[0]!,
  play,
  rules: [...eventRules, noMessageDropsOut],
  // After a smaller burst, chance may take longer to reach the same mistake.
  smaller: () => [],
  shorter: (burst) =>
    [16, 40, 72, 108, 260].filter((sends) => sends < burst.sends).map((sends) => ({ ...burst, sends })),
  asData: (burst) => [{ kind: 'simulate-burst', ...burst }],
  fromData: burstFromData,
  trace: drawSimulated,
  told: (_, { causes }) => Array.from({ length: Math.max(...causes) + 1 }, (_, event) => event),
});

function play(burst: Burst, subject: Subject, log: Log): Lopsided {
  const { processes } = burst;
  const simulate = loadFunction(subject, 'simulate');
  const simulation: Simulation = (ticks, opening, seed = 0) => {
    const ordinary = sequence('seeded', seed);
    const fraction = (call: number) => opening[call] ?? ordinary(call);
    const trace = callSimulate(subject, simulate, { processes, ticks, fraction });
    for (const { kind, process } of trace.lines) log.event(kindWords[kind], process);
    return trace;
  };
  const { trace, dropped } = steer(simulation, burst);
  const books = trace.malformed === null ? booksOf(processes, trace.lines) : null;
  log.reached('Simulations run');
  return { simulate, processes, ticks, trace, difference: null, books, dropped };
}

function steer(simulation: Simulation, { processes, sender, sends }: Burst): { trace: ReadTrace; dropped?: Dropped } {
  const sending = findSending(simulation, sender);
  const burst = repeat(sending ?? [], sends);
  // Only with two processes does a trace reveal the receiver of a message that never arrives.
  if (!sending || processes !== 2 || sends > receivedMax) return { trace: simulation(ticks, burst) };

  const receiving = findReceiving(simulation, sending);
  const trace = simulation(ticks, burst.concat(repeat(receiving, sends)));
  const missing = missingFrom(trace.lines, sender, sending.length).length;
  if (missing === 0) return { trace };

  // On an empty queue the pattern does something else, and might fill it again.
  const opening = burst.concat(repeat(receiving, burstIn(trace.lines, sender) - missing));
  const dropped = droppedIn((seed) => simulation(ticks, opening, seed).lines, sender, sending.length);
  return dropped ? { trace: simulation(ticks, opening, dropped.seed), dropped } : { trace };
}
