/** The engines, and which one takes a language. */
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { languageTraits, type EngineChoice, type Language } from '#contract/language/languages.ts';
import type { Engine, Rejection } from './sandbox/engine.ts';
import { createGoEngine } from './sandbox/go/engine.ts';
import { isToolchainBuilt } from './sandbox/go/toolchain/index.ts';
import { createJavaScriptEngine } from './sandbox/javascript/engine.ts';
import type { Parser } from './sandbox/javascript/parser.ts';
import type { Limits } from './sandbox/limits.ts';
import { createPythonEngine } from './sandbox/python/engine.ts';

/** `lanes` is how many jobs may run at once. */
export function createEngines(
  katas: readonly JudgedKata[],
  parser: Parser,
  limits: Limits,
  lanes: number,
): (language: Language) => Engine {
  const engines: Record<EngineChoice['kind'], Engine> = {
    javascript: withSizeLimit(createJavaScriptEngine(parser)),
    python: withSizeLimit(createPythonEngine(katas)),
    go: withSizeLimit(createGoEngine(limits, lanes)),
  };
  return (language) => engines[languageTraits[language].engine.kind];
}

const withSizeLimit = ({ inspect, ...engine }: Engine): Engine => ({
  ...engine,
  admit: async (submitted) => tooLarge(submitted.source) ?? engine.admit(submitted),
  ...(inspect && {
    async inspect(submitted) {
      const message = tooLarge(submitted.source)?.message;
      return message ? { problems: [{ line: 1, column: 1, message }], formatted: null } : inspect(submitted);
    },
  }),
});

function tooLarge(source: string): Rejection | undefined {
  const bytes = Buffer.byteLength(source, 'utf8');
  if (bytes <= sourceLimitBytes) return undefined;
  const message = `Your code is ${bytes.toLocaleString('en')} bytes long; the limit is ${sourceLimitBytes.toLocaleString('en')}.`;
  return { kind: 'rejected', reason: 'too-large', message };
}

/** Whether a judge of these katas has all that it needs for a language. Without it, every job is an internal error. */
export const hasToolchain = (language: Language, katas: JudgedKata[]): boolean =>
  language !== 'go' || isToolchainBuilt(katas);
