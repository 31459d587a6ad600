/** What an open page asks again and again, until it is `left`. */
import { askDueEveryMs, duePath } from '#contract/exam/due.ts';
import { presencePath, presenceSchema, reportEveryMs } from '#contract/exam/presence.ts';
import { noteError } from './ledger.ts';
import { pause, type Visitor } from './visit.ts';

export function keepAskingDue(visitor: Visitor, left: AbortSignal): void {
  const ask = () => visitor.browser.load({ path: duePath });
  void repeat(visitor, { name: 'due exams', firstMs: askDueEveryMs, everyMs: askDueEveryMs, ask }, left);
}

export function keepReporting(visitor: Visitor, left: AbortSignal): void {
  async function ask(): Promise<void> {
    const { kind } = presenceSchema.parse(await visitor.browser.json({ method: 'POST', path: presencePath }));
    if (kind !== 'writing' && kind !== 'no-exam') throw new Error(kind);
  }
  void repeat(visitor, { name: 'presence', firstMs: 0, everyMs: reportEveryMs.writing, ask }, left);
}

interface Poll {
  name: string;
  firstMs: number;
  everyMs: number;
  ask(): Promise<void>;
}

async function repeat({ browser, ledger }: Visitor, { name, firstMs, everyMs, ask }: Poll, left: AbortSignal) {
  const over = AbortSignal.any([browser.closed, left]);
  for (let ms = firstMs; await pause(ms, over); ms = everyMs)
    void ask().catch((error: unknown) => over.aborted || noteError(ledger, name, error));
}
