import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bespokeKatas } from '../catalogue.ts';
import { givenContract, givenSignatures } from '../testing/given-code.ts';
import { readContract } from './read-code.ts';

const languages = ['typescript', 'javascript', 'python', 'go'] as const;

// The site compares a draft with these texts to see whether anybody typed, so a change would reach stored attempts.
test.each([
  ['logical-clocks', 'cae4621c46ad'],
  ['raft-election', 'f3e6d0ba241b'],
  ['raft-log', '6a5682d77751'],
  ['idempotent-payments', '916cefcbff0f'],
  ['election-on-etcd', '5450eae40c8a'],
  ['election-on-zookeeper', '25bea2900fad'],
  ['payments-on-redis', '73f933f0d33a'],
  ['payments-on-dynamodb', '996da0d98177'],
])('an attempt from memory at %s begins with the released bytes', (slug, hash) => {
  const texts = languages.map((language) => givenSignatures(slug, language)).join('');
  expect(createHash('sha256').update(texts).digest('hex').slice(0, 12), texts).toBe(hash);
});

test('no learner sees a line that stands for shared text', () => {
  for (const { slug } of bespokeKatas)
    for (const language of languages) expect(givenContract(slug, language), slug).not.toContain('include:');
});

test('a contract takes its language’s block from its family, and names a block that is missing', () => {
  const content = mkdtempSync(join(tmpdir(), 'quorum-dojo-contract-'));
  onTestFinished(() => rmSync(content, { recursive: true }));
  const kata = join(content, 'katas/toy');
  const family = join(content, 'families/toys');
  for (const directory of [kata, family]) mkdirSync(directory, { recursive: true });
  const shared = '## clocks\n\n```go\nother\n```\n\n## clock\n\n```ts\n  now(): "$&";\n```\n';
  writeFileSync(join(family, 'contracts.md'), shared);
  writeFileSync(join(kata, 'api.d.ts'), 'interface A {\n  // include: toys/clock\n}\n');
  writeFileSync(join(kata, 'api.go'), '// include: toys/clock\n');
  expect(readContract(kata, 'typescript')).toBe('interface A {\n  now(): "$&";\n}\n');
  expect(() => readContract(kata, 'go')).toThrow('“// include: toys/clock”, which names no text');
});
