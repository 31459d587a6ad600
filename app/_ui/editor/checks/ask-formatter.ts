/** Asks a language's formatter. Its worker starts on first use, because it is megabytes in size. Client only. */
import type { Language } from '#contract/language/languages.ts';
import { createWorker, filesOf } from '../files/editor-files.ts';

/** `counted` and `name` are the function whose length the judge limits. Only Ruff answers `check`. */
export type FormatterQuestion = { source: string; language: Language } & (
  | { kind: 'format'; counted: string | null }
  | { kind: 'count'; name: string }
  | { kind: 'check' }
);

export interface FormatterReply {
  answer: unknown;
  /** The worker must not be asked again. */
  spent?: boolean;
}

export interface Formatter {
  /** Resolves to null if the language has no worker, or it fails. The next question then starts another. */
  ask<Answer>(question: FormatterQuestion): Promise<Answer | null>;
  stop: () => void;
}

export function openFormatter(language: Language): Formatter {
  let worker: Worker | null = null;
  const waiting = new Set<(answer: null) => void>();
  const stop = () => {
    worker?.terminate();
    worker = null;
    for (const end of waiting) end(null);
  };
  const ask = <Answer>(question: FormatterQuestion) =>
    new Promise<Answer | null>((resolve) => {
      const { workers } = filesOf[language];
      if (!workers) return resolve(null);
      worker ??= createWorker(workers.formatter[0], 'formatter');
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
      port1.onmessage = ({ data }: MessageEvent<FormatterReply>) => {
        end(data.answer);
        if (data.spent) stop();
      };
      worker.postMessage(question, [port2]);
    });
  return { ask, stop };
}
