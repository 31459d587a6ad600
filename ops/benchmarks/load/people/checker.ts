/** Has the server check Go as app/_ui/editor/checks/inspector.ts does: the newest text, until that has an answer. */
import { type InspectionReply, inspectionsPerMinute, inspectionsRoute } from '#contract/language/inspecting.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Source } from '#ops/commands/demo/programs.ts';
import { noteError, timed } from './ledger.ts';
import type { Seat } from './seat.ts';
import { pause } from './visit.ts';

export const checkGapMs = (1.2 * minuteMs) / inspectionsPerMinute;
const backOffMsMax = 30_000;

/** Returns the function that takes each new text. Editors check the other languages by themselves. */
export function createChecker({ browser, ledger, language, random }: Seat, left: AbortSignal): (work: Source) => void {
  let wanted: Source | null = null;
  let checking: Promise<void> | null = null;

  /** Resolves to whether the text was checked. */
  async function send(body: Source): Promise<boolean> {
    const request = { method: 'POST', path: inspectionsRoute, body, refusals: [429, 503] };
    const reply = (await timed(ledger, 'check', () => browser.json(request))) as InspectionReply;
    if (reply.kind === 'inspected') return true;
    if (reply.kind === 'refused') throw new Error(reply.message);
    if (reply.reason !== 'busy') throw new Error(reply.reason);
    ledger.checksPostponed += 1;
    return false;
  }

  async function checkAll(): Promise<void> {
    let failures = 0;
    while (wanted && !left.aborted) {
      const sent = wanted;
      const gap = pause(checkGapMs, left);
      const isChecked = await send(sent).catch((error: unknown) => {
        if (!left.aborted) noteError(ledger, 'check', error);
      });
      if (isChecked && wanted === sent) wanted = null;
      failures = isChecked ? 0 : failures + 1;
      const backOffMs = Math.min(checkGapMs * 2 ** failures, backOffMsMax) * (1 - random.fraction() / 2);
      await (isChecked ? gap : pause(backOffMs, left));
    }
    checking = null;
  }

  return (work) => {
    if (language !== 'go' || left.aborted) return;
    wanted = work;
    checking ??= checkAll();
  };
}
