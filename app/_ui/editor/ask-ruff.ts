/** Asks Ruff's worker, which starts on first use because Ruff is several megabytes. Client only. */
import { createWorker } from './editor-files.ts';
import type { RuffQuestion, RuffReply } from './ruff.worker.ts';

export interface Ruff {
  /** Resolves to null if the worker fails. The next question then starts another. */
  ask<Answer>(question: RuffQuestion): Promise<Answer | null>;
  stop: () => void;
}

export function openRuff(): Ruff {
  let worker: Worker | null = null;
  const waiting = new Set<(answer: null) => void>();
  const stop = () => {
    worker?.terminate();
    worker = null;
    for (const end of waiting) end(null);
  };
  const ask = <Answer>(question: RuffQuestion) =>
    new Promise<Answer | null>((resolve) => {
      worker ??= createWorker('ruff.worker.js', 'ruff');
      worker.onerror = (event) => {
        event.preventDefault();
        stop();
      };
      const { port1, port2 } = new MessageChannel();
      const end = (answer: unknown) => {
        waiting.delete(end);
        port1.close();
        resolve(answer as Answer | null);
      };
      waiting.add(end);
      port1.onmessage = ({ data }: MessageEvent<RuffReply>) => {
        end(data.answer);
        if (data.spent) stop();
      };
      worker.postMessage(question, [port2]);
    });
  return { ask, stop };
}
