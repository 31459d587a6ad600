// @slow
/** A field that has the name of one of the contract's methods, in each family of katas. */
import { describe, expect, test } from 'vitest';
import { solutionsOf } from '#content/testing/solutions.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

/** A kata, its class, the method that gets hidden, and a method that the judge calls before that one. */
const katas = [
  ['quorum-register', 'Node', 'read', 'receive'],
  ['raft-election', 'Node', 'receive', 'start'],
  ['raft-log', 'Replica', 'tick', 'lead'],
  ['logical-clocks', 'Process', 'send', 'receive'],
  ['election-on-etcd', 'Candidate', 'stop', 'start'],
] as const;

const chosen = ['batches.js', 'plain.js', 'one-at-a-time.js', 'class-and-loops.ts', 'polling.js'];

describe.each(katas)('in %s', (kata, className, method, earlier) => {
  test.each(['constructor', earlier])('a verdict names a field from %s() that hides a method', async (setter) => {
    const { source: right, language } = solutionsOf(kata).find(({ file }) => chosen.includes(file))!;
    const source = right.replace(new RegExp(`^  (async )?${setter}\\([^]*?\\{$`, 'm'), `$& this.${method} = 0;`);
    const line = source.split('\n').findIndex((one) => new RegExp(`^  (async )?${method}\\(`).test(one)) + 1;
    expect(await judge.grade({ kata, language, source, seed: 1 })).toMatchObject({
      kind: 'crashed',
      error: expect.stringContaining(`${className} has a field called ${method}, which hides its ${method}() method`),
      line,
    });
  });

  test.each(['__init__', earlier])('a verdict names an attribute from %s() that hides a method', async (setter) => {
    const head = new RegExp(`(^class ${className}\\b[^]*?def ${setter}\\([^]*?:\\n)`, 'm');
    const { source: right } = solutionsOf(kata, 'python').findLast(({ source }) => head.test(source))!;
    const source = right.replace(head, `$1        self.${method} = 0\n`);
    const line = source.split('\n').findIndex((one) => one.includes(` def ${method}(`)) + 1;
    const verdict = await judge.grade({ kata, language: 'python', source, seed: 1 });
    // An election on a service has a rule against errors.
    const told = verdict.kind === 'crashed' ? { ...verdict, message: verdict.error } : violationsOf(verdict)[0];
    expect(told).toMatchObject({
      message: expect.stringContaining(`has an attribute called ${method}, which hides its ${method}() method`),
      line,
    });
  });
});
