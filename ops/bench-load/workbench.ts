/** One learner's workbench: sends, times and records the requests behind each action. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { draftAnswerSchema } from '../../contract/draft.ts';
import type { Source } from '../demo/programs.ts';
import type { Browser } from './browser.ts';
import { digestOf, type Ledger, timed } from './ledger.ts';

export interface Workbench {
  path: string;
  /** Listens to the attempt's news until the browser closes. */
  listen(): Promise<void>;
  save(work: Source, unsavedMs: number): Promise<void>;
  /** These two resolve once the result has arrived. */
  run(work: Source): Promise<void>;
  submit(work: Source, mustPass: boolean): Promise<void>;
}

const startedSchema = z.object({ kind: z.literal('started'), attempt: z.object({ id: z.uuid() }) });
const handedInSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('accepted'), id: z.uuid() }),
  z.object({ kind: z.literal('refused'), message: z.string() }),
]);
const stateSchema = z.object({ kind: z.string() });

/** Opens the kata's page and starts a timed attempt. */
export async function openWorkbench(browser: Browser, kata: string, ledger: Ledger): Promise<Workbench> {
  const path = `/katas/${kata}`;
  const refresh = (): Promise<void> => timed(ledger, 'page', () => browser.refresh(path));
  await timed(ledger, 'page', () => browser.load(path));
  const attempt = startedSchema.parse(await browser.act(path, 'startAttempt', { kata, mode: 'timed' })).attempt.id;
  await refresh();
  const tab = randomUUID();
  let base = 0;

  async function judge(action: string, streams: string, work: Source, mustPass: boolean): Promise<void> {
    const answer = await timed(ledger, 'hand-in', () => browser.act(path, action, { ...work, attempt }));
    const handedIn = handedInSchema.parse(answer);
    if (handedIn.kind === 'refused') throw new Error(handedIn.message);
    ledger.jobs.push({ id: handedIn.id, digest: digestOf(work.source), mustPass });
    for await (const state of browser.follow(`/api/${streams}/${handedIn.id}/events`))
      if (stateSchema.parse(state).kind === 'done') return;
    throw new Error('the event stream ended without a result');
  }

  return {
    path,
    async listen() {
      for await (const news of browser.follow(`/api/attempts/${attempt}/events`)) void news;
    },
    async save({ language, source }, unsavedMs) {
      const draft = { tab, base, language, source, unsavedMs };
      const answer = draftAnswerSchema.parse(
        await timed(ledger, 'save', () => browser.put(`/api/drafts/${attempt}`, draft)),
      );
      if (answer.kind !== 'saved') throw new Error(answer.kind);
      base = answer.revision;
      ledger.drafts.push({ attempt, revision: base, digest: digestOf(source) });
    },
    run: (work) => timed(ledger, 'run', () => judge('requestRun', 'runs', work, false)),
    async submit(work, mustPass) {
      await timed(ledger, 'verdict', () => judge('submitSolution', 'submissions', work, mustPass));
      // After a verdict the page checks that the site is there, and refreshes itself.
      await browser.load('/api/health');
      await refresh();
    },
  };
}
