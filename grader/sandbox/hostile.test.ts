/**
 * Hostile programs, each filed under the verdict that it must get, as DOMjudge does. After each, an honest submission
 * must pass in the same judge: nothing that a program does may reach the next.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { byDepth, except } from '#contract/testing/depth.ts';
import type { Judge } from '../judge.ts';
import type { Limits } from './limits.ts';
import { complaints, judgeWith } from './testing/shared-judge.ts';
import { toyKata, toySolution } from './testing/toy.ts';
import { folderOf } from './testing/verdict-folder.ts';

const corpus = fileURLToPath(new URL('./hostile', import.meta.url));

/** Lower limits for the programs that test a limit, because each of them runs until it hits it. */
const limitsOf: Record<string, Partial<Limits>> = {
  'exhausted-time': { cpuMs: 300 },
  'exhausted-memory': { memoryMib: 64 },
};

/** Programs that reach a limit in the same way as another, which CI runs. Each costs a new process or two. */
const repeats = [
  // Growing the heap bit by bit, like array-growth.js.
  'bigint-growth.js',
  'iterator-helper-chain.js',
  'map-growth.js',
  'promise-growth.js',
  'string-growth.js',
  'closure-chain.js',
  // In one step, like map-of-numbers.js.
  'giant-replacement.js',
  'set-of-text.js',
  'json-nesting-bomb.js',
  // Outside the heap, like array-buffers.js and resizable-buffer.js.
  'array-buffer-copies.js',
  'small-typed-arrays.js',
  // In a loop, like endless-loop-in-a-method.js, endless-microtasks.js and flood-and-catch.js.
  'endless-loop-at-load.js',
  'endless-proxy.js',
  'hash-flood-and-sort.js',
  'wait-for-the-clock.js',
  'endless-async-recursion.js',
  'console-flood.js',
  // In one built-in call, like includes-on-a-huge-array-like.js.
  'bigint-to-text.js',
  'catastrophic-regex.js',
  // On the parser's stack, like run-of-bangs.js.
  'parentheses.ts',
  // In the parser's time, memory and output, which javascript/parser.test.ts exhausts.
  'ambiguous-generics.ts',
  'enum-that-doubles.ts',
  'blocks-within-blocks.js',
];

/** Costly programs whose limit a quick one reaches too. */
const slow = [
  'json-of-a-deep-array.js',
  'nested-arrays-that-close.js',
  'run-of-bangs.js',
  'map-of-numbers.js',
  'flood-and-catch.js',
  'includes-on-a-huge-array-like.js',
  'message-that-never-comes.js',
  'endless-microtasks.js',
];
const markOf = (file: string): string => (slow.includes(basename(file)) ? ' @slow' : '');

const files = except(globSync(`${corpus}/*/*.{js,ts}`).sort(), repeats, (file) => basename(file));
const folders = [...new Set(files.map((file) => basename(dirname(file))))];
const filesIn = (folder: string): string[] => files.filter((file) => basename(dirname(file)) === folder);

const judgeWithin = (limits?: Partial<Limits>): Judge =>
  judgeWith({
    katas: [toyKata],
    limits,
    // A first try in a warm isolate costs another process. warm/between-submissions.test.ts fills one's heap.
    submissionsPerIsolate: limits?.memoryMib ? byDepth(0, undefined) : undefined,
  });
const usual = judgeWithin();
afterAll(() => usual.close());

describe.each(folders)('hostile programs that end as %s', (folder) => {
  const judge = limitsOf[folder] ? judgeWithin(limitsOf[folder]) : usual;
  if (judge !== usual) afterAll(() => judge.close());

  test.each(filesIn(folder).map((file) => [basename(file), markOf(file), file] as const))(
    '%s gets the verdict that its folder names%s',
    async (_name, _mark, file) => {
      const source = readFileSync(file, 'utf8');
      const verdict = await judge.grade({
        kata: 'toy',
        language: file.endsWith('.ts') ? 'typescript' : 'javascript',
        source,
      });
      expect(folderOf(verdict), JSON.stringify(verdict)).toBe(folder);
      // Each overruns a single execution, so none may get the time of a whole verdict.
      if (folder === 'exhausted-time') expect(verdict).toMatchObject({ limit: limitsOf[folder]!.cpuMs });
      // jsonb takes neither U+0000 nor half a surrogate pair.
      expect(JSON.stringify(verdict)).not.toMatch(/\\u0000|\\ud[89a-f]/i);

      const next = await judge.grade({ kata: 'toy', language: 'typescript', source: toySolution() });
      expect(next.kind).toBe('passed');
      expect(complaints.splice(0)).toEqual([]);
    },
  );
});
