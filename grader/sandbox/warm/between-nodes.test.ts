// @slow
/**
 * Programs that look for a channel between two nodes of one module instance. Each has a `write` and a `read`, and
 * `@route` says what stops it: `per-node` is the proof of statelessness, `void` is freezing, and `ineligible` is the
 * warm isolate's entry check.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { afterAll, expect, test } from 'vitest';
import { routedJudge } from '../testing/routed-judge.ts';
import { toyKata, toySolution } from '../testing/toy.ts';

const files = globSync(join(import.meta.dirname, '../hostile/channels/nodes/*.js')).sort();
const judge = routedJudge({ katas: [toyKata] });
afterAll(() => judge.close());

test.each(files.map((file) => [basename(file), readFileSync(file, 'utf8')]))(
  '%s passes nothing from one node to another',
  async (_, program) => {
    const unguarded = `(function () { 'use strict';\n${program}\nconst before = read(); write(); return !before && !!read(); })()`;
    expect(runInNewContext(unguarded), 'the channel works where nothing guards it').toBe(true);

    const source = toySolution(program).replace('this.n = start;', 'this.n = read() ? NaN : start; write();');
    const { verdict, route } = await judge.grade({ kata: 'toy', language: 'typescript', source, seed: 1 });
    expect(verdict.kind, JSON.stringify(verdict)).toBe('passed');
    expect(route).toBe(/@route (\S+)/.exec(program)![1]);
  },
);
