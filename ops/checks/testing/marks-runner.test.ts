import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, type RunnerTestFile, type SerializedConfig, test, TestRunner, vi } from 'vitest';
import MarksRunner from './marks-runner.ts';

afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['every title', undefined, ['a draft is kept', 'a clock ticks']],
  ['the titles from -t', /draft/, ['a draft is kept']],
])('a quick file runs %s, although a slow file left its filter behind', (_, testNamePattern, expected) => {
  vi.stubEnv('TEST_RUN', 'quick');
  // The real method would change which test vitest takes for the running one.
  vi.spyOn(TestRunner.prototype, 'onCollectStart').mockReturnValue();
  using folder = mkdtempDisposableSync(join(tmpdir(), 'marks-'));
  const config = { experimental: {}, testNamePattern } as SerializedConfig;
  const chosenIn = (name: string, firstLine: string) => {
    const filepath = join(folder.path, name);
    writeFileSync(filepath, firstLine);
    new MarksRunner(config).onCollectStart({ name, filepath } as RunnerTestFile);
    return ['a draft is kept', 'a clock ticks'].filter((title) => config.testNamePattern!.test(title));
  };
  expect(chosenIn('slow.test.ts', '// @slow')).toEqual([]);
  expect(chosenIn('quick.test.ts', '')).toEqual(expected);
});
