/** Small folder katas for the judge's own tests, and a way to play them in this process. */
import { expect } from 'vitest';
import { type Description, descriptionSchema } from '#contract/folder/description.ts';
import type { FolderCheck } from '#contract/folder/steps.ts';
import type { Question } from '#contract/judge/suite-link.ts';
import { playOnce } from '#grader/kit/scenario/playing.ts';
import type { Outcome, Play } from '#grader/kit/scenario/scenario.ts';
import { schedulesOf } from '#grader/kit/scenario/schedules.ts';
import { samplePassedStep } from '#grader/kit/step-sample.ts';
import { checkedSteps } from '#grader/kit/testing/checked-steps.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { tallyLog } from '#grader/kit/world/log.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import type { History, Suite } from '../../kit.d.ts';
import suiteOf from '../index.ts';
import kit from '../kit/index.ts';
import type { Played } from '../play/findings.ts';

export const described = (changes: object = {}): Description =>
  descriptionSchema.parse({
    format: 1,
    slug: 'toy',
    title: 'Toy',
    summary: 'A toy.',
    minutes: 5,
    nodes: { min: 1, max: 5 },
    operations: { get: { reply: 'integer' }, put: { arguments: { value: 'integer' }, reply: 'null' } },
    outputs: { tell: { arguments: { value: 'json' } } },
    faults: [],
    settleMs: 500,
    rules: { fine: { title: 'All is fine', explanation: 'It should be.' } },
    ...changes,
  });

export const lenient: Suite = {
  request: ({ random, n }) => (random.chance(0.5) ? { operation: 'get' } : { operation: 'put', value: n }),
  eventually: { fine: () => undefined },
};

/** Answers once a majority has echoed its question, and asks again every 100 ms. */
export const echoing = `export class Node {
  open = new Map();
  constructor(env) { this.env = env; env.send(env.id, { hello: true }); }
  get(request) { this.begin(request, 0); }
  put(request) { this.env.disk?.save(request); this.begin(request, null); }
  begin(request, value) { this.open.set(request, { value, heard: new Set() }); this.ask(request); }
  ask(request) {
    if (!this.open.has(request)) return;
    for (const to of [this.env.id, ...this.env.peers]) this.env.send(to, { ask: request });
    this.env.setTimer(100, () => this.ask(request));
  }
  receive(from, { ask, echo }) {
    if (ask) return this.env.send(from, { echo: ask });
    const open = this.open.get(echo);
    if (!open || open.heard.add(from).size <= (this.env.peers.length + 1) / 2) return;
    this.open.delete(echo);
    this.env.reply(echo, open.value);
  }
}`;

/** The suite runs without its isolate here, but only JSON reaches it. */
export function toy(description: Description, source: string, authors: Suite = lenient, checks?: FolderCheck[]) {
  const suite = suiteOf(description, checks);
  suite.link!((text) => {
    const question = JSON.parse(text) as Question;
    try {
      return JSON.stringify({ answer: kit.answer(authors, question, () => undefined) });
    } catch (thrown) {
      // The judge outlives a client's error. Any other should show its stack.
      if (question.kind !== 'plan' || !question.follow) throw thrown;
      return JSON.stringify({ failure: { error: String(thrown) } });
    }
  });
  const program = inProcessProgram(source);
  const subject = subjectOf(program);
  const scheduleAt = schedulesOf(suite.scenarios, 1);
  const play = (schedule: Play): Outcome =>
    finished(playOnce({ program, subject }, schedule, 1, tallyLog(subject.meter)));
  return {
    program,
    play,
    stages: suite.stages,
    scheduleAt: (index: number): Play => scheduleAt(index)!.play,
    /** Throws if the program crashes. */
    played(index: number): Played {
      const outcome = play(scheduleAt(index)!.play);
      if (outcome.kind === 'crashed') throw outcome.crash;
      return outcome.observed as Played;
    },
    fromData(data: ReturnType<Play['asData']>): Play {
      const entries = data.map((entry, index) => new Entry(entry, index));
      return suite.scenarios[0]!.fromData(entries, { ruleId: undefined, origin: undefined })!;
    },
    scene(id: string): Played {
      const outcome = play(this.fromData([{ kind: 'scene', id }]));
      if (outcome.kind === 'crashed') throw outcome.crash;
      return outcome.observed as Played;
    },
    /** The sample of a stage's first step. */
    sample(stage: string) {
      const options = { ...suite, program, subject, seed: 1, harms: new Set<string>(), evidence: undefined };
      const steps = { perStage: [], within: { stage, held: 1 } };
      return finished(samplePassedStep({ ...options, unfinishedAs: 'crashed' }, steps));
    },
    run: () => finished(suite.running(program, { seed: 1 })),
    verdict(schedules: number) {
      const session = suite.open(program, { seed: 1, schedules });
      finished(session.exploring(Infinity));
      return { ...finished(session.concluding()), steps: finished(checkedSteps(session.checking)) };
    },
  };
}

/** What the `eventually` rule `fine` sees, in each execution that `play` plays. */
export function historiesIn(
  description: Description,
  source: string,
  authors: Suite,
  play: (kata: ReturnType<typeof toy>) => unknown,
): History[] {
  const seen: History[] = [];
  play(toy(description, source, { ...authors, eventually: { fine: (history) => void seen.push(history) } }));
  return seen;
}

/** Throws if the program crashes. */
export function explored(kata: ReturnType<typeof toy>, schedules = 40) {
  const result = kata.verdict(schedules);
  if (result.kind !== 'explored') throw new Error(result.error);
  return result;
}

/** Matches the `KataError` that refuses a suite. */
export const refusal = (words: string): unknown =>
  expect.objectContaining({ site: { error: expect.stringContaining(words) } });

function finished<Result>(steps: Generator<void, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
