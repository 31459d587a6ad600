/**
 * One learner's workbench: sends, times and records the requests behind each action. e2e/benchmark-load.spec.ts
 * compares them with the real editor's.
 */
import type { Source } from '#ops/commands/demo/programs.ts';
import { awaitResult } from './after-exam.ts';
import { arrive } from './arrive.ts';
import { createChecker } from './checker.ts';
import { createJobs, type Jobs } from './jobs.ts';
import { keepAskingDue, keepReporting } from './polls.ts';
import { createSaver, type Saver } from './saver.ts';
import type { Seat } from './seat.ts';
import { inAttempt } from './tour.ts';
import { listen, visit } from './visit.ts';

export interface Workbench extends Jobs, Pick<Saver, 'change' | 'flush'> {
  /** The learner has hesitated for long enough that the editor checks this text. */
  check(work: Source): void;
  reload(): Promise<void>;
  /** Takes no more work, and waits for an exam's end and its last verdict. Resolves to that submission's id. */
  sitOut(): Promise<string>;
}

/** Resolves once the editor is open. */
export async function openWorkbench(seat: Seat): Promise<Workbench> {
  const { browser, tour, candidate } = seat;
  const attempt = await arrive(seat);
  const saver = createSaver(seat, attempt);
  const timeUp = new AbortController();
  const ended = Promise.withResolvers<void>();
  browser.closed.addEventListener('abort', () => ended.resolve());
  let page = openPage();

  /** Starts what an open page does by itself, until the result aborts. */
  function openPage(): AbortController {
    const opened = new AbortController();
    void followNews(opened.signal);
    if (candidate) keepReporting(seat, opened.signal);
    if (tour.asksDue && !seat.dialect.streamsDue) keepAskingDue(seat, opened.signal);
    return opened;
  }

  /** Apart from its end, an attempt's news only echoes the learner's own saves. */
  async function followNews(left: AbortSignal): Promise<void> {
    for await (const news of listen(seat, `/api/attempts/${attempt}/events`, left))
      if (news.includes('"kind":"ended"')) ended.resolve();
  }

  return {
    ...createJobs(seat, attempt, saver, timeUp.signal),
    change: saver.change,
    flush: saver.flush,
    check: createChecker(seat, AbortSignal.any([browser.closed, timeUp.signal])),
    async reload() {
      await visit(seat, inAttempt(tour.reload, attempt));
      if (timeUp.signal.aborted) return;
      page.abort();
      page = openPage();
    },
    async sitOut() {
      timeUp.abort();
      await ended.promise;
      saver.giveUp();
      return awaitResult(seat, () => {
        page.abort();
        // The result's page listens too, because an instructor may reopen the exam.
        void followNews(browser.closed);
        keepAskingDue(seat, browser.closed);
      });
    },
  };
}
