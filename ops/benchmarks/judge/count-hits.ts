/**
 * Plays the schedules of one pass with some commit's judge, and counts those that fail. Earlier commits cannot count in
 * their sandbox, so both sides of a comparison run in this process, and get only programs and suites that we trust.
 */
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import type { Suite } from '#content/families/folder/kit.d.ts';
import type * as Suites from '#content/families/folder/suite/index.ts';
import type * as Kits from '#content/families/folder/suite/kit/index.ts';
import type * as Parsing from '#content/folder-files/parse-folder.ts';
import type * as Reading from '#content/folder-files/read-folder.ts';
import type * as FolderLimits from '#contract/folder/limits.ts';
import type { Program } from '#contract/judge/judge-session.ts';
import type { Question } from '#contract/judge/suite-link.ts';
import type * as EventLimits from '#grader/kit/event-limits.ts';
import type * as Playing from '#grader/kit/scenario/playing.ts';
import type { Outcome } from '#grader/kit/scenario/scenario.ts';
import type * as Schedules from '#grader/kit/scenario/schedules.ts';
import type * as InProcess from '#grader/kit/testing/in-process-program.ts';
import type * as Logs from '#grader/kit/world/log.ts';
import type * as Subjects from '#grader/kit/world/subject.ts';

export interface Count {
  /** The root of the commit's files. */
  checkout: string;
  folder: string;
  source: string;
  seed: number;
  /** The count stops at this many hits. */
  hitsMax: number;
  /** Multiplies the program's time-outs and the kata's `settleMs`. */
  slowdown: number;
  /** Whether only a broken `always` rule is a hit. Otherwise any rule is, and so is a crash. */
  isSafetyOnly: boolean;
}

async function loadJudge(checkout: string) {
  const load = <Module>(file: string) => import(join(checkout, file)) as Promise<Module>;
  const events = await load<typeof EventLimits>('grader/kit/event-limits.ts');
  // Until the budget was events, a pass had at most `schedules` executions.
  const limits = await load<Partial<typeof FolderLimits> & { schedules?: number }>('contract/folder/limits.ts');
  return {
    ...events,
    ...(await load<typeof Parsing>('content/folder-files/parse-folder.ts')),
    ...(await load<typeof Reading>('content/folder-files/read-folder.ts')),
    ...(await load<typeof Playing>('grader/kit/scenario/playing.ts')),
    ...(await load<typeof Schedules>('grader/kit/scenario/schedules.ts')),
    ...(await load<typeof InProcess>('grader/kit/testing/in-process-program.ts')),
    ...(await load<typeof Logs>('grader/kit/world/log.ts')),
    ...(await load<typeof Subjects>('grader/kit/world/subject.ts')),
    buildSuite: (await load<typeof Suites>('content/families/folder/suite/index.ts')).default,
    kit: (await load<typeof Kits>('content/families/folder/suite/kit/index.ts')).default,
    budget: limits.searchBudget ?? { events: events.eventBudget, perExecution: 0 },
    schedulesMax: limits.schedulesMax ?? limits.schedules!,
  };
}

export async function countHits(count: Count): Promise<number> {
  const { checkout, folder, source, seed, hitsMax, slowdown, isSafetyOnly } = count;
  const judge = await loadJudge(checkout);
  const { description, suite: text } = judge.parseJudgedParts(judge.readFolder(folder));
  const authors = evaluated(text, judge.kit.exported);
  const suite = judge.buildSuite({ ...description, settleMs: slowdown * description.settleMs });
  const answer = (question: Question) => judge.kit.answer(authors, question, () => undefined);
  suite.link!((question) => JSON.stringify({ answer: answer(JSON.parse(question) as Question) }));

  const program = slowed(judge.inProcessProgram(source), slowdown);
  const subject = judge.subjectOf(program, judge.executionCeilingOf(suite.ceiling));
  const log = judge.tallyLog(subject.meter);
  const scheduleAt = judge.schedulesOf(suite.scenarios, seed);
  const isSpent = (played: number): boolean =>
    played >= suite.directed + judge.seededMin &&
    log.events + played * judge.budget.perExecution >= judge.budget.events;
  const safetyRules = Object.keys(authors.always ?? {});
  const isHit = (outcome: Outcome): boolean => {
    if (outcome.kind === 'crashed') return !isSafetyOnly;
    return isSafetyOnly ? safetyRules.some((rule) => outcome.findings.has(rule)) : outcome.findings.size > 0;
  };

  let hits = 0;
  for (let played = 0; played < judge.schedulesMax && !isSpent(played) && hits < hitsMax; played++) {
    const scheduled = scheduleAt(played)!;
    const steps = judge.playOnce({ program, subject }, scheduled.play, scheduled.seed, log);
    let step = steps.next();
    while (!step.done) step = steps.next();
    if (isHit(step.value)) hits += 1;
  }
  return hits;
}

function evaluated(suite: string, kit: unknown): Suite {
  const module = { exports: {} as { default: Suite } };
  const { code } = transformSync(suite, { loader: 'ts', format: 'cjs' });
  (new Function('module', 'require', code) as (module: object, require: () => unknown) => void)(module, () => kit);
  return module.exports.default;
}

interface Clock {
  setTimer(ms: number, callback: () => void): unknown;
  now(): number;
}

/** The program's timers wait `factor` times as long, and its clock runs that much slower, so that the two agree. */
export function slowed(program: Program, factor: number): Program {
  if (factor === 1) return program;
  return {
    ...program,
    instantiate() {
      const Node = program.instantiate().Node as new (environment: Clock) => object;
      class SlowNode extends Node {
        constructor(environment: Clock) {
          super({
            ...environment,
            setTimer: (ms, callback) => environment.setTimer(factor * ms, callback),
            now: () => environment.now() / factor,
          });
        }
      }
      return { Node: SlowNode };
    },
  };
}
