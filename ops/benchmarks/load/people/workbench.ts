/**
 * One learner's workbench: sends, times and records the requests behind each action. e2e/benchmark-load.spec.ts
 * compares them with the real editor's.
 */
import { z } from 'zod';
import type { Source } from '#ops/commands/demo/programs.ts';
import type { Dialect } from './dialect.ts';
import { digestOf, timed } from './ledger.ts';
import { createSaver, type Saver } from './saver.ts';
import type { Tour } from './tour.ts';
import { listen, refresh, visit, type Visitor } from './visit.ts';

export interface Seat extends Visitor {
  dialect: Dialect;
  kata: string;
  tour: Tour;
}

export interface Workbench extends Pick<Saver, 'change' | 'flush'> {
  reload(): Promise<void>;
  /** These two resolve once the result has arrived. */
  runOnServer(work: Source): Promise<void>;
  submit(work: Source, mustPass: boolean): Promise<void>;
}

const startedSchema = z.object({ attempt: z.object({ id: z.uuid() }) });
const submitAnswerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('accepted'), id: z.uuid() }),
  z.object({ kind: z.literal('refused'), message: z.string() }),
]);
const stateSchema = z.object({ kind: z.string(), verdict: z.object({ kind: z.string() }).optional() });

const actionNames = { runs: 'requestRun', submissions: 'submitSolution' };

/** Goes from the home page to the kata, starts a timed attempt, and waits for the editor. */
export async function openWorkbench(seat: Seat): Promise<Workbench> {
  const { browser, ledger, dialect, kata, tour } = seat;
  const act = (name: string, input: unknown) => browser.act(`/katas/${kata}`, dialect.actionIds.get(name)!, input);
  const began = performance.now();
  await timed(ledger, 'first-visit', () => visit(seat, tour.arrive));
  await visit(seat, tour.enter);
  const started = await act('startAttempt', { kata, mode: 'timed', language: 'typescript' });
  const attempt = startedSchema.parse(started).attempt.id;
  await visit(seat, tour.begin);
  let page = new AbortController();
  await openEditor();
  ledger.waits.editor.push(performance.now() - began);
  const saver = createSaver(seat, attempt);
  let hasPassed = false;

  async function openEditor(): Promise<void> {
    page.abort();
    page = new AbortController();
    void ignore(listen(seat, `/api/attempts/${attempt}/events`, page.signal));
    const paths = [`/api/attempts/${attempt}`, `/api/drafts/${attempt}`];
    await Promise.all(paths.map((path) => browser.load({ path })));
  }

  /** Resolves to the verdict's kind; undefined for a run. */
  async function judge(jobs: keyof typeof actionNames, work: Source, mustPass: boolean): Promise<string | undefined> {
    const body = { ...work, attempt, unsavedMs: saver.unsavedMs() };
    const answer = await timed(ledger, 'hand-in', () =>
      dialect.jobs === 'routes'
        ? browser.json({ method: 'POST', path: `/api/${jobs}`, body })
        : act(actionNames[jobs], body),
    );
    const receipt = submitAnswerSchema.parse(answer);
    if (receipt.kind === 'refused') throw new Error(receipt.message);
    ledger.jobs.push({ id: receipt.id, digest: digestOf(work.source), mustPass });
    for await (const text of listen(seat, `/api/${jobs}/${receipt.id}/events`)) {
      const { kind, verdict } = stateSchema.parse(JSON.parse(text));
      if (kind === 'done') return verdict?.kind;
    }
    throw new Error('no result in time');
  }

  return {
    change: saver.change,
    flush: saver.flush,
    reload: () => visit(seat, tour.reload).then(openEditor),
    runOnServer: async (work) => void (await timed(ledger, 'run', () => judge('runs', work, false))),
    async submit(work, mustPass) {
      void saver.flush();
      const verdict = await timed(ledger, 'verdict', () => judge('submissions', work, mustPass));
      if (dialect.jobs === 'actions') return refresh(seat, tour.refresh);
      await browser.load({ path: `/api/katas/${kata}/submissions` });
      if (verdict !== 'passed' || hasPassed) return;
      // The first pass changes more of the page than its list.
      hasPassed = true;
      await visit(seat, tour.refresh);
    },
  };
}

/** An attempt's news only echoes the learner's own saves. */
async function ignore(states: AsyncIterable<string>): Promise<void> {
  for await (const state of states) void state;
}
