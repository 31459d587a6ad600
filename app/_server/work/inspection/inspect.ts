/** Has a worker inspect a source, and waits for the answer. */
import type { InspectionReply, Postponement } from '#contract/language/inspecting.ts';
import { inspectionSchema } from '#contract/language/inspection.ts';
import { signedOut } from '#server/refusal.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import { callerOf, isActor } from '#server/requests/session/caller.ts';
import { collectAnswer, leaveLine, queueInspection, type Asked } from './rows.ts';

export interface Timeouts {
  /** How long a source waits for a worker. By then the learner has typed on, so a longer line would serve nobody. */
  lineMs: number;
  /** How long a worker may then take. */
  workMs: number;
}

export interface Outcome {
  reply: InspectionReply;
  /** Set if the learner has had their share, and must wait this long. */
  retryInMs?: number;
}

const postponed = (reason: Postponement): Outcome => ({ reply: { kind: 'postponed', reason } });
export const notYet = (retryInMs: number): Outcome => ({ ...postponed('busy'), retryInMs });

export async function inspect(asked: Asked, { lineMs, workMs }: Timeouts): Promise<Outcome> {
  const bell = bellFor(asked.id);
  try {
    const { allowed, served, written, restMs } = await queueInspection(asked, lineMs);
    if (!allowed) {
      const caller = await callerOf(asked.session);
      // If the exam has ended in between, the editor asks again.
      return isActor(caller) ? postponed('busy') : { reply: caller ?? signedOut };
    }
    if (!served) return postponed('no-worker');
    if (!written) return notYet(restMs ?? 0);
    const answerWithin = async (ms: number) => {
      const timeUp = AbortSignal.timeout(ms);
      let answer: string | null | undefined;
      do {
        await bell.rungOr(timeUp);
        answer = await collectAnswer(asked);
      } while (answer === undefined && !timeUp.aborted);
      return answer;
    };
    let answer = await answerWithin(lineMs);
    if (answer === undefined && !(await leaveLine(asked))) return postponed('busy');
    if (answer === undefined) answer = await answerWithin(workMs);
    if (typeof answer !== 'string') return postponed('failed');
    const inspection = inspectionSchema.parse(JSON.parse(answer));
    return { reply: { kind: 'inspected', ...inspection } };
  } finally {
    bell.stop();
  }
}

/** Rings at news of this inspection, and if news may have been missed. It remembers a ring that nobody awaited. */
function bellFor(id: string) {
  let next = Promise.withResolvers<void>();
  const ring = () => next.resolve();
  return {
    // Every listener hears announcements.
    stop: siteNews().subscribe((news) => void ((news === null || news.id === id) && ring()), id),
    async rungOr(timeUp: AbortSignal): Promise<void> {
      timeUp.addEventListener('abort', ring);
      await next.promise;
      next = Promise.withResolvers();
      timeUp.removeEventListener('abort', ring);
    },
  };
}
