import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { bundleJudge, bundleExpression, stopBundling } from './bundle.ts';
import { toyKata } from './testing/toy.ts';

const suites = catalogue.map(({ slug }) =>
  fileURLToPath(new URL(`../../content/katas/${slug}/suite/index.ts`, import.meta.url)),
);

test.each([toyKata.suiteFile, ...suites].filter((file) => existsSync(file)))(
  'the bundle of %s is small, and contains neither local paths nor zod',
  async (file) => {
    const { code, hash } = await bundleJudge(file);
    expect(hash).toMatch(/^[0-9a-f]{12}$/);
    for (const word of [process.cwd(), 'node_modules', 'file:', '.test.ts', process.env.HOME ?? '\0'])
      expect(code).not.toContain(word);
    // A validation library in the realm would mean that the suite imports a schema where it needs a type.
    expect(code).not.toContain('ZodError');
    expect(code.length).toBeLessThan(350_000);
  },
);

test('a suite is bundled once per process', async () => {
  expect(bundleJudge(toyKata.suiteFile)).toBe(bundleJudge(toyKata.suiteFile));
});

test('a bundle that has begun is finished before esbuild stops', async () => {
  // No other test spells the path like this, so the bundle is not remembered.
  const bundle = bundleExpression('./go/../go/transport/index.ts');
  await stopBundling();
  expect(await bundle).toContain('WebAssembly');
});
