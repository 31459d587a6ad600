/** The engines, and which one takes a language. */
import type { JudgedKata } from '../../contract/judged-kata.ts';
import { type EngineChoice, type Language, languageRecords } from '../../contract/languages.ts';
import { sourceLimitBytes } from '../../contract/request.ts';
import { admit } from './admission/admit.ts';
import type { Parser } from './admission/parser.ts';
import type { Engine, Rejection } from './engine.ts';
import { createPythonEngine } from './python/engine.ts';

export function createEngines(katas: readonly JudgedKata[], parser: Parser): (language: Language) => Engine {
  const engines: Record<EngineChoice['kind'], Engine> = {
    javascript: withSizeLimit(createJavaScriptEngine(parser)),
    python: withSizeLimit(createPythonEngine(katas)),
  };
  return (language) => engines[languageRecords[language].engine.kind];
}

const createJavaScriptEngine = (parser: Parser): Engine => ({
  versionFor() {
    // The parser starts while the suite is bundled. Admission notices if it failed.
    parser.wake().catch(() => undefined);
    return Promise.resolve(undefined);
  },
  async admit({ source, language, exports }) {
    const admitted = await admit(source, language, exports, parser);
    if (admitted.kind === 'rejected') return admitted;
    return { kind: 'admitted', program: { kind: 'module', code: admitted.code }, positions: admitted.positions };
  },
});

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
