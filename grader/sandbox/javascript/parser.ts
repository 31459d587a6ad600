/**
 * Runs esbuild on hostile source. A service parses one source at a time, because a deeply nested source can kill it, an
 * ambiguous one can keep it busy for ever (`A<A<A<…` is parsed by backtracking), and one that doubles itself can fill
 * gigabytes. helper.ts decides who is to blame if it ends without an answer.
 */
import type { TransformOptions } from 'esbuild';
import { createHelper } from '../processes/helper.ts';
import { createLanes } from '../processes/lanes.ts';
import { openParserProcess, type ParserProcess } from './parser-process.ts';
import type { Parsed, ParserText } from './parser-thread.ts';

export type { Parsed } from './parser-thread.ts';

export interface Parser {
  /** Starts a service, so that the first source is parsed as fast as the next. */
  wake(): Promise<unknown>;
  /** Parses and prints any source file. Rejects if the parser itself fails, which is not the learner's fault. */
  parse(source: string, options: TransformOptions): Promise<Parsed>;
  /** Ends the services. The next parse starts another. */
  stop(): Promise<void>;
}

/** `lanes` is the most services, and so the most sources parsed at once. Each starts on demand. */
export function createParser(open: () => ParserProcess = openParserProcess, lanes = 1): Parser {
  const helpers = createLanes(lanes, () => createHelper<ParserText, Parsed, ParserProcess>(open));
  return {
    wake: async () => helpers.opened[0]?.ready() ?? helpers.use((helper) => helper.ready()),
    async parse(source, options) {
      const outcome = await helpers.use((helper) => helper.ask({ source, options }));
      if (outcome.kind === 'broken') throw new Error(`The parser failed: ${outcome.notes.join('; ')}`);
      return outcome.kind === 'answered' ? outcome.answer : { kind: 'unparsable' };
    },
    async stop() {
      await Promise.all(helpers.opened.map((helper) => helper.stop()));
    },
  };
}

/** For callers that admit a source without a judge. */
export const sharedParser = createParser();
