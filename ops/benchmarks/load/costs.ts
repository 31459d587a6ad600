/**
 * Measures the CPU time of each kind of request. The kernel counts it per process, so the kinds can be told apart only
 * in batches of one kind.
 */
import type { HabitStep } from './people/habits.ts';
import { setExam } from './exam.ts';
import { openSignIn } from './people/arrive.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import { OperatorError } from '#contract/command/failure.ts';
import { type CpuTime, cpuTimeOf } from './cpu-time.ts';
import { type Class, gather } from './gather.ts';
import type { Options } from './options.ts';
import { type Learner, pagesOf } from './people/learner.ts';
import { createLedger } from './people/ledger.ts';
import { chooseFailing } from './people/programs.ts';
import { openWorkbench, type Workbench } from './people/workbench.ts';
import type { TouredSite } from './tours.ts';
import { endExam } from './rows.ts';

export const requestKinds = ['save', 'page', 'first-visit', 'exam-start', 'run', 'submission'] as const;
export type RequestKind = (typeof requestKinds)[number];

/** Per request, with all that follows from it: an echo, files and prefetches, or a result. */
interface Cost {
  count: number;
  cpuMs: CpuTime;
  receivedBytes: number;
}

/** `exam-start` leads from the password to the editor. A version without exams lacks it. */
export type Costs = Record<Exclude<RequestKind, 'exam-start'>, Cost> & { 'exam-start'?: Cost };

/** Two for each kata, so that jobs meet a queue. */
const mostLearners = 6;
/** Each makes only one first visit, and the kernel counts in steps of 10 ms. */
const mostNewcomers = 30;
/** Over all rounds they make a hall of 300, at the pace at which that arrives within a minute. */
const mostCandidates = 100;
const candidateEveryMs = 200;
/** The first round only warms up. */
const rounds = 3;
/** For echoes and clean-ups that follow the last answer. */
const settleMs = 150;

type Requests = (() => Promise<unknown>)[];

/** One learner's part of a batch. A round stays well within an account's rate limits. */
const batches: Record<HabitStep, (learner: Learner, workbench: Workbench) => Requests> = {
  save: ({ edit, solution }, workbench) =>
    Array.from({ length: 100 }, () => () => {
      workbench.change(edit(solution));
      return workbench.flush();
    }),
  page: (learner, workbench) => [...pagesOf(learner, workbench), ...pagesOf(learner, workbench)],
  // A run in the browser costs the server only the runner's files, which are part of a first visit.
  run: ({ edit, solution }, workbench) => Array.from({ length: 4 }, () => () => workbench.runOnServer(edit(solution))),
  // The lesson's share of solutions.
  submission(learner, workbench) {
    const { edit, solution, random } = learner;
    const programs = [chooseFailing(learner, random), solution, chooseFailing(learner, random)];
    return programs.map((work) => () => workbench.submit(edit(work), false));
  },
};

/** Each leaves again, so that no later report or heartbeat counts. */
const wayIntoExam = (learner: Learner, afterMs: number): Requests => [
  async () => {
    await sleep(afterMs);
    await openWorkbench(learner);
    await sleep(settleMs);
    leave([learner]);
  },
];

/**
 * The sites take turns at each batch, so that a busy minute on the machine affects them all. A hall's batch is too long for
 * that, so their candidates arrive together, and share the pace.
 */
export async function measureCosts(sites: readonly TouredSite[], options: Options): Promise<Costs[]> {
  const all = await Promise.all(sites.map((site) => openCosting(site, options, sites.length)));
  for (let round = 0; round < rounds; round += 1)
    for (const kind of requestKinds)
      if (kind === 'exam-start') await Promise.all(all.map((costing) => costing.batch(kind, round > 0)));
      else for (const costing of round % 2 === 0 ? all : all.toReversed()) await costing.batch(kind, round > 0);
  return all.map((costing) => costing.finish());
}

/** For a lesson without the costing: a site that has run for a while has loaded and compiled its code. */
export async function warmUp(site: TouredSite, options: Options): Promise<void> {
  const costing = await openCosting(site, { ...options, learners: Math.min(options.learners, mostLearners / 2) });
  for (const kind of requestKinds) await costing.batch(kind, false);
  costing.finish();
}

async function openCosting(site: TouredSite, options: Options, siteCount = 1) {
  const ledger = createLedger();
  const newcomers = (most: number, setting: 'lesson' | 'exam' = 'lesson'): Promise<Class> =>
    gather(site, Math.min(options.learners, most), setting, options, ledger);
  const seated = (await newcomers(mostLearners)).everybody;
  const workbenches = await Promise.all(seated.map(openWorkbench));
  const measured: { kind: RequestKind; count: number; cpuMs: CpuTime; bytes: number }[] = [];

  async function batch(kind: RequestKind, counts: boolean): Promise<void> {
    if (kind === 'first-visit') return visitFirst(counts);
    if (kind === 'exam-start') return startExam(counts);
    await measure(
      kind,
      counts,
      seated,
      seated.map((learner, index) => batches[kind](learner, workbenches[index]!)),
    );
  }

  async function visitFirst(counts: boolean): Promise<void> {
    const { everybody } = await newcomers(mostNewcomers);
    const lanes = everybody.map((learner) => [() => openWorkbench(learner)]);
    await measure('first-visit', counts, everybody, lanes);
    leave(everybody);
  }

  async function startExam(counts: boolean): Promise<void> {
    if (!site.examTour) return;
    const hall = await newcomers(mostCandidates, 'exam');
    await setExam(site.database, hall, { kata: options.examKata, language: options.language, seconds: 3600 });
    await withoutErrors(site, hall.everybody, openSignIn);
    const lanes = hall.everybody.map((learner, index) => wayIntoExam(learner, index * siteCount * candidateEveryMs));
    await measure('exam-start', counts, hall.everybody, lanes);
    await endExam(site.database, hall);
  }

  async function measure(kind: RequestKind, counts: boolean, people: Learner[], lanes: Requests[]): Promise<void> {
    const received = (): number => people.reduce((sum, { browser }) => sum + browser.receivedBytes(), 0);
    const bytesBefore = received();
    const cpuMs = await site.meter.during(async () => {
      await withoutErrors(site, people, (_learner, index) => inTurn(lanes[index]!));
      await sleep(settleMs);
    });
    if (counts) measured.push({ kind, count: lanes.flat().length, cpuMs, bytes: received() - bytesBefore });
  }

  function costOf(kind: RequestKind): Cost {
    const own = measured.filter((batch) => batch.kind === kind);
    const sum = (of: (batch: (typeof own)[number]) => number): number => own.reduce((all, one) => all + of(one), 0);
    const count = sum((batch) => batch.count);
    const cpuMs = cpuTimeOf((part) => Math.round((100 * sum((batch) => batch.cpuMs[part])) / count) / 100);
    return { count, cpuMs, receivedBytes: Math.round(sum((batch) => batch.bytes) / count) };
  }

  return {
    batch,
    finish(): Costs {
      leave(seated);
      return Object.fromEntries(measured.map(({ kind }) => [kind, costOf(kind)])) as Costs;
    },
  };
}

/** Lets all act at once. Saves and streams retry for ever, and retries would give a wrong figure, so any error throws. */
export async function withoutErrors(
  { name }: TouredSite,
  people: readonly Learner[],
  act: (learner: Learner, index: number) => Promise<void>,
): Promise<void> {
  const findError = (): string | undefined => Object.keys(people[0]!.ledger.errors)[0];
  const watch = setInterval(() => findError() && leave(people), 1000);
  await Promise.all(people.map(act)).finally(() => {
    clearInterval(watch);
    if (findError()) throw new OperatorError(`a request to ${name} failed before the lesson (${findError()}).`);
  });
}

const leave = (people: readonly Learner[]): void => people.forEach(({ browser }) => browser.close());

async function inTurn(requests: Requests): Promise<void> {
  for (const request of requests) await request();
}
