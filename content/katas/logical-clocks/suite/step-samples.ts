/** What a passed step shows, where its check would show too little. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { StepSample } from '#grader/kit/stages.ts';
import type { PairsAnswer } from './books/answer.ts';
import { diagram } from './schedules/diagram.ts';
import { drawGiven } from './schedules/given-trace.ts';

export const processSamples: StepSample[] = [
  { schedules: [diagram('o . o . . o', '. o . . o .', '. . . o . .')] },
  {},
  { schedules: [diagram('o o a . . . . .', '. . . a b . . .', '. . . . . o b o')] },
];

/** A run that meets a kind of event that is not written yet throws, so there are several. */
const runs = (processes: number, ticks: number, kind: string): StepSample => ({
  schedules: Array.from({ length: 24 }, (_, seed) => ({ processes, ticks, seed, draws: 'seeded', between: null })),
  until: ({ events }: Trace) => (events.some((event) => event.kind === kind) ? events.length - 1 : -1),
});

export const simulateSamples = [runs(1, 6, 'local'), runs(3, 6, 'send'), runs(3, 10, 'receive')];

/** The judge stamps these traces itself, so each event also gets the earlier ones that the program's answer pairs it with. */
function withAnswer({ given, first }: PairsAnswer): Trace {
  const trace = drawGiven(given);
  for (const [tick, { state }] of trace.events.entries())
    state['pairedWith'] = first.pairs.flatMap(([one, other]) => (other === tick ? one : []));
  return trace;
}

export const concurrencySamples: StepSample[] = [
  { schedules: [diagram('o . a . o .', '. o . a . o')], trace: withAnswer },
];

export const verifySamples: StepSample[] = [
  { schedules: [{ ...diagram('o . o . o .', '. o . o . o'), claims: [{ at: 4, lamport: 2 }] }], trace: withAnswer },
];
