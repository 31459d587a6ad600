/** Saves one learner's drafts as the editor does: one at a time, at the server's pace, and again after a failure. */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import type { Source } from '#ops/commands/demo/programs.ts';
import { digestOf, noteError, timed } from './ledger.ts';
import type { Visitor } from './visit.ts';

export interface Saver {
  /** The learner has paused, with this text in the editor. */
  change(work: Source): void;
  /** Saves any unsaved text at once. Resolves when the site has it, or the browser has closed. */
  flush(): Promise<void>;
  /** The attempt has ended, and takes no more drafts. */
  giveUp(): void;
  unsavedMs(): number;
}

const answerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('saved'), revision: z.number(), nextSaveMs: z.number().default(0) }),
  z.object({ kind: z.literal('diverged'), theirs: z.object({ revision: z.number(), tab: z.string() }) }),
]);

/** These two are the editor's, in app/_ui/draft. */
const timeoutMs = 10_000;
const retriesMs = [2_000, 4_000, 8_000, 15_000, 30_000];

export function createSaver({ browser, ledger }: Visitor, attempt: string): Saver {
  const tab = randomUUID();
  let base = 0;
  let tries = 0;
  let notBefore = 0;
  let unsaved: { work: Source; since: number } | null = null;
  let saving: Promise<void> | null = null;
  let hurried = false;
  let wake = (): void => {};
  browser.closed.addEventListener('abort', () => wake());
  const unsavedMs = (): number => (unsaved ? performance.now() - unsaved.since : 0);

  /** Resolves to the earliest time for the next save. */
  async function save(sent: NonNullable<typeof unsaved>): Promise<number> {
    const { language, source } = sent.work;
    const sentAt = performance.now();
    const body = { tab, base, language, source, prose: null, unsavedMs: unsavedMs() };
    const request = { method: 'PUT', path: `/api/drafts/${attempt}`, body, timeoutMs };
    const answer = answerSchema.parse(await timed(ledger, 'save', () => browser.json(request)));
    if (answer.kind === 'diverged') {
      // The answer to one of our own saves was lost, so the site is ahead. Any other conflict is the site's fault.
      if (answer.theirs.tab !== tab) throw new Error('diverged');
      base = answer.theirs.revision;
      return 0;
    }
    base = answer.revision;
    tries = 0;
    if (unsaved === sent) unsaved = null;
    ledger.drafts.push({ attempt, revision: base, digest: digestOf(source) });
    ledger.paces.push(answer.nextSaveMs);
    return sentAt + answer.nextSaveMs;
  }

  async function saveAll(): Promise<void> {
    while (unsaved && !browser.closed.aborted) {
      if (!hurried && notBefore > performance.now())
        await new Promise<void>((resolve) => {
          const timer = setTimeout(resolve, notBefore - performance.now());
          wake = () => resolve(clearTimeout(timer));
        });
      hurried = false;
      if (!unsaved) break;
      notBefore = await save(unsaved).catch((error: unknown) => {
        noteError(ledger, 'save', error);
        return performance.now() + retriesMs[Math.min(tries++, retriesMs.length - 1)]!;
      });
    }
    saving = null;
    hurried = false;
  }

  return {
    change(work) {
      if (browser.closed.aborted) return;
      unsaved = { work, since: unsaved?.since ?? performance.now() };
      saving ??= saveAll();
    },
    async flush() {
      if (!saving) return;
      hurried = true;
      wake();
      await saving;
    },
    giveUp() {
      unsaved = null;
      wake();
    },
    unsavedMs,
  };
}
