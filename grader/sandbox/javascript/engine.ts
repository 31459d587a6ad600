/** The JavaScript engine, which also takes TypeScript. The isolate runs the parser's reprint of the source. */
import type { Engine } from '../engine.ts';
import { admit } from './admit.ts';
import type { Parser } from './parser.ts';

export const createJavaScriptEngine = (parser: Parser): Engine => ({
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
