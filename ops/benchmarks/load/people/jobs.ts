/** A workbench's runs, replays and submissions, each with the requests that follow from it. */
import { z } from 'zod';
import { submissionsAddress } from '#contract/job/submit.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import type { ReplayChoice } from '#contract/verdict/replay.ts';
import type { RunOutcome } from '#contract/verdict/run-report.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Source } from '#ops/commands/demo/programs.ts';
import { digestOf, timed } from './ledger.ts';
import type { Saver } from './saver.ts';
import type { Seat } from './seat.ts';
import { listen, refresh, visit, type Visitor } from './visit.ts';

/** Each resolves once its results have arrived. */
export interface Jobs {
  /** The visible scenario alone. */
  runOnServer(work: Source): Promise<RunOutcome>;
  /** A press of Run: the visible scenario, and then a replay if the last verdict had a counterexample. */
  run(work: Source, where: 'server' | 'browser'): Promise<void>;
  submit(work: Source, mustPass: boolean): Promise<void>;
}

interface Results {
  runs: { report: RunOutcome };
  submissions: { verdict: Verdict };
}

const submitAnswerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('accepted'), id: z.uuid() }),
  z.object({ kind: z.literal('refused'), message: z.string() }),
]);

const actionNames = { runs: 'requestRun', submissions: 'submitSolution' };

/** Once `timeUp` aborts, a result leads to no further request. */
export function createJobs(seat: Seat, attempt: string, saver: Saver, timeUp: AbortSignal): Jobs {
  const { browser, ledger, dialect, kata, tour, candidate } = seat;
  let replay: ReplayChoice | undefined;
  let hasPassed = false;
  let mostHeld = 0;

  async function judge<Kind extends keyof Results>(
    jobs: Kind,
    work: Source & { replay?: ReplayChoice },
    mustPass = false,
  ) {
    const body = { ...work, attempt, unsavedMs: saver.unsavedMs() };
    const answer = await timed(ledger, 'hand-in', () =>
      dialect.jobs === 'routes'
        ? browser.json({ method: 'POST', path: `/api/${jobs}`, body })
        : browser.act(`/katas/${kata}`, dialect.actionIds.get(actionNames[jobs])!, body),
    );
    const receipt = submitAnswerSchema.parse(answer);
    if (receipt.kind === 'refused') throw new Error(receipt.message);
    ledger.jobs.push({ id: receipt.id, digest: digestOf(work.source), mustPass });
    return { ...(await resultOf(seat, jobs, receipt.id)), id: receipt.id };
  }

  const runOnServer: Jobs['runOnServer'] = async (work) =>
    (await timed(ledger, 'run', () => judge('runs', work))).report;

  /** A first pass changes more of the page than its list, and so does a verdict that may raise an exam's points. */
  function outdatesPage(verdict: Verdict): boolean {
    if (!candidate) return verdict.kind === 'passed' && !hasPassed;
    return verdict.kind === 'passed' || heldIn(verdict) > mostHeld;
  }

  return {
    runOnServer,
    async run(work, where) {
      const wanted = replay && { ...work, replay };
      const { language, source } = work;
      if (dialect.keepsRuns) void saver.flush();
      if (dialect.keepsRuns && where === 'browser')
        await browser.json({ method: 'PUT', path: `/api/drafts/${attempt}/run`, body: { language, source } });
      const hasPlayed =
        where === 'server' ? isPlayed(await runOnServer(work)) : !work.source.includes('not written yet');
      if (wanted && hasPlayed && !timeUp.aborted) await timed(ledger, 'replay', () => judge('runs', wanted));
    },
    async submit(work, mustPass) {
      void saver.flush();
      replay = undefined;
      const { id, verdict } = await timed(ledger, 'verdict', () => judge('submissions', work, mustPass));
      if (timeUp.aborted) return;
      if (dialect.jobs === 'actions') return refresh(seat, tour.refresh);
      replay = replayOf(id, verdict);
      await browser.load({ path: submissionsAddress(kata) });
      if (outdatesPage(verdict)) await visit(seat, tour.refresh);
      hasPassed ||= verdict.kind === 'passed';
      mostHeld = Math.max(mostHeld, heldIn(verdict));
    },
  };
}

/** Follows a job to its end. No schema checks the traces, because that would take CPU time from the site. */
export async function resultOf<Kind extends keyof Results>(
  visitor: Visitor,
  jobs: Kind,
  id: string,
): Promise<Results[Kind]> {
  for await (const text of listen(visitor, `/api/${jobs}/${id}/events`)) {
    const state = JSON.parse(text) as Results[Kind] & { kind: string };
    if (state.kind === 'done') return state;
  }
  throw new Error('no result in time');
}

const heldIn = (verdict: Verdict): number => stagesOf(verdict).filter(({ outcome }) => outcome === 'held').length;

/** This and `replayOf` follow the workbench's replay-turn.ts. */
const isPlayed = (report: RunOutcome): boolean => ['ran', 'crashed'].includes(report.kind) && !isUnfinished(report);

function replayOf(submission: string, verdict: Verdict): ReplayChoice | undefined {
  if (verdict.kind === 'crashed') return verdict.counterexample && { submission };
  const lead = leadOf(verdict);
  return lead && { submission, rule: lead.invariant };
}
