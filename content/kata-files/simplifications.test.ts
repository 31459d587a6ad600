import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('a contract that says that a failed call cannot land later calls that a simplification', () => {
  const claims = globSync('content/katas/*/api.*').flatMap(
    (file) => readFileSync(file, 'utf8').match(/or never will[^]{0,100}/g) ?? [],
  );
  expect(claims).not.toEqual([]);
  expect(claims.filter((claim) => !claim.includes('simplification'))).toEqual([]);
});
