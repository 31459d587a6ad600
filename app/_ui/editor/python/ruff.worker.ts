/** Formats Python, counts a function's lines as the judge does, and finds syntax errors. */
import binary from '@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm';
import { formatPython, syntaxErrorsIn } from '#content/source/format-python.ts';
import { countPythonLines, ruffIsSound, startRuff } from '#content/source/python-line-count.ts';
import type { FormatterQuestion, FormatterReply } from '../checks/ask-formatter.ts';

const started = fetch(new URL(binary, import.meta.url)).then(async (file) => startRuff(await file.arrayBuffer()));

function replyTo(question: FormatterQuestion): FormatterReply {
  const { kind, source } = question;
  try {
    if (kind === 'count') return { answer: countPythonLines(source, question.name), spent: !ruffIsSound() };
    return { answer: kind === 'format' ? formatPython(source) : syntaxErrorsIn(source), spent: false };
  } catch {
    // Deep nesting overflows Ruff's stack, and may leave its memory corrupt.
    return { answer: kind === 'format' ? { kind: 'failed' } : null, spent: true };
  }
}

self.addEventListener('message', ({ data, ports: [port] }: MessageEvent<FormatterQuestion>) => {
  const replying = started.then(
    () => replyTo(data),
    (): FormatterReply => ({ answer: null, spent: true }),
  );
  void replying.then((reply) => port!.postMessage(reply));
});
