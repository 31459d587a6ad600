/** The engines, and which one takes a language. */
import type { JudgedKata } from '../../contract/judged-kata.ts';
import { type EngineChoice, type Language, languageRecords } from '../../contract/languages.ts';
import { sourceLimitBytes } from '../../contract/request.ts';
import type { Engine, Rejection } from './engine.ts';
import { createJavaScriptEngine } from './javascript/engine.ts';
import type { Parser } from './javascript/parser.ts';
import { createPythonEngine } from './python/engine.ts';

export function createEngines(katas: readonly JudgedKata[], parser: Parser): (language: Language) => Engine {
  const engines: Record<EngineChoice['kind'], Engine> = {
    javascript: withSizeLimit(createJavaScriptEngine(parser)),
    python: withSizeLimit(createPythonEngine(katas)),
  };
  return (language) => engines[languageRecords[language].engine.kind];
}

const withSizeLimit = (engine: Engine): Engine => ({
  ...engine,
  async admit(submitted) {
    const bytes = Buffer.byteLength(submitted.source, 'utf8');
    return bytes > sourceLimitBytes ? tooLarge(bytes) : engine.admit(submitted);
  },
});

const tooLarge = (bytes: number): Rejection => ({
  kind: 'rejected',
  reason: 'too-large',
  message: `Your code is ${bytes.toLocaleString('en')} bytes long; the limit is ${sourceLimitBytes.toLocaleString('en')}.`,
});
