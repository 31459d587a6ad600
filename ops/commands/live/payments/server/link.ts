/** A server's line to the command. It also says when the process is idle, because only then may the clock skip. */
import { giveUp } from '#ops/commands/live/solution/inside.ts';
import type { SolutionReport } from '#ops/commands/live/solution/reports.ts';
import type { Question, Reply, Report } from './messages.ts';

export interface Link {
  now(): number;
  ask(request: number, question: Question): Promise<Reply>;
  /** Keeps the process from counting as idle during a call to the store. We inject no fault there, so any is ours. */
  during<T>(call: Promise<T>): Promise<T>;
}

/** If the command has gone, the tether is about to end this process. */
export const report = (message: Report | SolutionReport): void => void process.send!(message, () => {});

export function openLink(): Link {
  const waiting = new Map<number, (reply: Reply) => void>();
  let questions = 0;
  let replies = 0;
  let storeCalls = 0;
  let skippedMs = 0;

  /** An immediate runs after all the promises that a reply or an answer has set off. */
  const sayIfIdle = (): void => void setImmediate(() => storeCalls === 0 && report({ kind: 'idle', replies }));

  process.on('message', (reply: Reply) => {
    replies++;
    skippedMs = reply.skippedMs;
    waiting.get(reply.id)!(reply);
    waiting.delete(reply.id);
    sayIfIdle();
  });
  // Without a sign of life, the CPU time for refused requests would add up to an endless loop's.
  setInterval(sayIfIdle, 1_000);

  return {
    now: () => Date.now() + skippedMs,
    ask: (request, question) =>
      new Promise((resolve) => {
        waiting.set(++questions, resolve);
        report({ kind: 'asks', id: questions, request, question });
      }),
    during: (call) =>
      new Promise((resolve) => {
        storeCalls++;
        call.then((answer) => {
          storeCalls--;
          resolve(answer);
          sayIfIdle();
        }, giveUp);
      }),
  };
}
