import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pythonModuleOf } from '#content/kata-definition/kata.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { givenContract } from '#content/testing/given-code.ts';
import { importableModules, refusedImports, requiredNames, standardModules, tabbedLines } from './text.ts';

const contractOf = (slug: string) => givenContract(slug, 'python');

test('the editor finds the names that each kata’s Python contract requires', () => {
  expect(requiredNames(contractOf('logical-clocks'))).toEqual(['Process', 'simulate', 'concurrent_pairs', 'verify']);
  expect(requiredNames(contractOf('raft-election'))).toEqual(['Node']);
  expect(requiredNames(contractOf('idempotent-payments'))).toEqual(['handle_payment', 'schema', 'failure_modes']);
  for (const slug of ['election-on-etcd', 'election-on-zookeeper'])
    expect(requiredNames(contractOf(slug))).toEqual(['Candidate']);
  for (const slug of ['payments-on-redis', 'payments-on-dynamodb'])
    expect(requiredNames(contractOf(slug))).toEqual(['handle_payment']);
});

test('the editor allows the standard modules that the judge allows', () => {
  const guard = readFileSync('grader/sandbox/python/guard/guard_imports.py', 'utf8');
  const judges = /^STANDARD = \([^]*?^\)/m.exec(guard)![0].match(/(?<=")[\w.]+(?=")/g)!;
  expect(standardModules).toEqual([...judges, 'logging', 'random', 'sys'].sort());
});

test('only a kata with coroutines offers asyncio', () => {
  expect(importableModules('kata', contractOf('idempotent-payments'))).toContain('asyncio');
  expect(importableModules('kata', contractOf('election-on-etcd'))).toContain('asyncio');
  expect(importableModules('kata', contractOf('raft-election'))).not.toContain('asyncio');
});

test('the editor finds refused imports, but not in strings, comments or blocks that may never run', () => {
  const source = `\uFEFFimport json, time as t, os.path  # import io\r
from uuid import uuid4
from kata import Message
'''
import socket
'''
if __name__ == "__main__":
    import unittest
`;
  expect(refusedImports(source, importableModules('kata', ''))).toEqual([
    { line: 1, module: 'time' },
    { line: 1, module: 'os.path' },
    { line: 2, module: 'uuid' },
  ]);
});

// `npm run types` gives the same files to basedpyright.
test('the editor refuses no import of any starter or solution', async () => {
  for (const file of globSync('content/katas/*/{starter,solutions/*}.py')) {
    const slug = file.split('/')[2]!;
    const importable = importableModules(pythonModuleOf(slug), (await readKataTexts(slug)).contracts.python!);
    expect(refusedImports(readFileSync(file, 'utf8'), importable), file).toEqual([]);
  }
});

test('tabs inside a string are not indentation', () => {
  expect(tabbedLines('if a:\n\tb = """\n\tc"""\n\t# d\n    e\n').map(({ line }) => line)).toEqual([2, 4]);
});
