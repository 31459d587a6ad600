/** The commands that judge one submission, in order. Fresh isolates, warm ones and browsers get the same ones. */
import type ivm from 'isolated-vm';
import type { Exploration, Missed } from '#contract/judge/judge-session.ts';
import type { ChildReply, JudgeRequest } from '../child-protocol.ts';
import type { Outcome } from '../outcome.ts';
import { withoutVariables } from '../own-variables.ts';
import type { RealmCommand, RealmReply } from '../realm-protocol.ts';
import type { SuiteIsolate } from './suite-isolate.ts';
import { describeThrownOut } from './thrown-out.ts';

/** Sends the realm a command, with the submission if the command is `open`. */
export type Ask<Submission = ivm.Reference> = (command: RealmCommand, submission?: Submission) => Promise<RealmReply>;

/** Milliseconds between two progress reports. */
const progressPauseMs = 50;
/** Calls into the realm per job: enough to show progress, and the same number on any machine. */
const slices = 40;
/** Schedules per call for a folder kata, whose number of schedules is not known beforehand. */
const folderSlice = 5;
/** More UTF-16 units than variables add to any reply: see `extents` in the kit. */
const variablesUnitsMax = 1_000_000;

/** Takes one submission from `open` to its outcome. Throws if the isolate is gone. `suite` is a folder kata's. */
export async function driveRealm<Submission>(
  isolate: { readonly isDisposed: boolean },
  ask: Ask<Submission>,
  module: Submission,
  { seed, limits, job, room }: Pick<JudgeRequest, 'seed' | 'limits' | 'job' | 'room'>,
  report: (progress: ChildReply) => void,
  suite?: SuiteIsolate,
): Promise<Outcome> {
  const progress = { schedules: 0 };
  const consoleUnits = job.kind === 'run' ? limits.consoleKib * 1024 : 0;
  /** Tells the parent of each provisional verdict on the way, because only the parent outlives a limit. */
  const askThrough: Ask<never> = async (command) => {
    let reply = await ask(command);
    while (reply.kind === 'provisional') {
      suite?.allowance.extend();
      const { outcome } = reply;
      if (fitting(outcome, limits.answerKib * 1024)) report({ kind: 'settled', outcome });
      reply = await ask({ kind: 'resume' });
    }
    return reply;
  };
  const play = (): Promise<RealmReply> => {
    if (job.kind === 'run') return ask({ kind: 'run', seed });
    const count = suite ? folderSlice : Math.ceil(job.schedules / slices);
    return grade(askThrough, { ...job, seed, count }, progress, report);
  };
  const output = async () => (job.kind === 'run' ? { console: await printed(ask) } : {});
  const tooLong: Outcome = { kind: 'exhausted', resource: 'output', limit: limits.answerKib };
  try {
    const memory = { memoryMib: limits.memoryMib, hasRoom: room !== undefined };
    const opened = await ask({ kind: 'open', seed, consoleUnits, ...memory }, module);
    const last = fitting(opened.kind === 'opened' ? await play() : opened, limits.answerKib * 1024);
    if (!last) return tooLong;
    const outcome = asOutcome(last);
    // Only a session that concluded has a whole tally.
    if ('traceHash' in outcome && opened.kind === 'opened') {
      const settled = {
        ...outcome,
        texts: { ...outcome.texts, ...opened.texts },
        ...(suite && { suiteUse: suite.use() }),
      };
      if (job.kind !== 'grade' || !job.checksSteps) return settled;
      const checked = asOutcome(fitting(await withSteps(ask, settled, report), limits.answerKib * 1024) ?? tooLong);
      return await withSample(ask, checked, limits.answerKib * 1024, report);
    }
    if (outcome.kind === 'crashed') return { ...outcome, missed: await missed(ask), ...progress, ...(await output()) };
    return outcome.kind === 'ran' ? { ...outcome, ...(await output()) } : outcome;
  } catch (thrown) {
    if (isolate.isDisposed) throw thrown;
    // The realm catches every error during a command, so this one came from a later microtask.
    const site = describeThrownOut(thrown);
    const error = `Unhandled promise rejection. ${site.error}`;
    return { kind: 'crashed', ...site, error, missed: await missed(ask), ...progress, ...(await output()) };
  }
}

/** Variables must not cost a learner the verdict. Undefined if the reply is too long even without them. */
function fitting(reply: RealmReply, unitsMax: number): RealmReply | undefined {
  const excess = JSON.stringify(reply).length - unitsMax;
  if (excess <= 0) return reply;
  // Copying a giant reply could exhaust the memory instead.
  if (excess > variablesUnitsMax) return undefined;
  const bare = withoutVariables(reply);
  return JSON.stringify(bare).length <= unitsMax ? bare : undefined;
}

async function grade(
  ask: Ask<never>,
  { seed, schedules, budgeted, replay, hitsMax, count }: Exploration & { seed: number; count: number },
  progress: { schedules: number },
  report: (progress: ChildReply) => void,
): Promise<RealmReply> {
  let reportedAt = performance.now();
  for (;;) {
    const reply = await ask({ kind: 'explore', seed, schedules, budgeted, replay, hitsMax, count });
    if (reply.kind !== 'advanced') return reply;
    progress.schedules = reply.schedules;
    const { planned = schedules, hits } = reply;
    if (reply.finished && hits !== undefined) return { kind: 'counted', hits, share: reply.schedules / planned };
    if (reply.finished) return ask({ kind: 'conclude' });
    if (performance.now() - reportedAt < progressPauseMs) continue;
    reportedAt = performance.now();
    // A failure may call for more executions than were planned.
    report({ kind: 'progress', schedules: Math.min(reply.schedules, planned), of: planned });
  }
}

/** Tells the parent the settled outcome first, so that a check that ends the job cannot cost the learner the verdict. */
async function withSteps(
  ask: Ask<never>,
  settled: Extract<Outcome, { kind: 'explored' | 'crashed' }>,
  report: (progress: ChildReply) => void,
): Promise<RealmReply> {
  for (let isFirst = true; ; isFirst = false) {
    const reply = await ask({ kind: 'check-step' });
    if (reply.kind !== 'checked') return reply;
    const { steps, finished } = reply;
    if (!steps) return settled;
    if (finished) return { ...settled, steps };
    report({ kind: 'settled', steps, ...(isFirst && { outcome: settled }) });
  }
}

/** Tells the parent the whole verdict first, so that any trouble with the sample only leaves the sample out. */
async function withSample(
  ask: Ask<never>,
  outcome: Outcome,
  unitsMax: number,
  report: (progress: ChildReply) => void,
): Promise<Outcome> {
  if (!('steps' in outcome) || !outcome.steps?.within) return outcome;
  report({ kind: 'settled', outcome, isWhole: true });
  const reply = await ask({ kind: 'sample-step' });
  if (reply.kind !== 'sampled') return asOutcome(reply);
  const sampled = { ...outcome, steps: { ...outcome.steps, sample: reply.sample } };
  return JSON.stringify(sampled).length <= unitsMax ? sampled : outcome;
}

function asOutcome(reply: RealmReply): Outcome {
  const { kind } = reply;
  if (
    kind === 'described' ||
    kind === 'opened' ||
    kind === 'advanced' ||
    kind === 'provisional' ||
    kind === 'checked' ||
    kind === 'sampled' ||
    kind === 'missed' ||
    kind === 'printed' ||
    kind === 'steered'
  )
    throw new Error(`The realm answered ${kind} instead of concluding`);
  return reply;
}

async function missed(ask: Ask<never>): Promise<Missed[]> {
  const reply = await ask({ kind: 'missed' }).catch(() => undefined);
  return reply?.kind === 'missed' ? reply.missed : [];
}

async function printed(ask: Ask<never>): Promise<string> {
  const reply = await ask({ kind: 'console' }).catch(() => undefined);
  return reply?.kind === 'printed' ? reply.text : '';
}
