import { expect, test } from 'vitest';
import { bundleExpression, stopBundling } from './bundle.ts';

test('a bundle that has begun is finished before esbuild stops', async () => {
  // No other test spells the path like this, so the bundle is not remembered.
  const bundle = bundleExpression('./go/../go/transport/index.ts');
  await stopBundling();
  expect(await bundle).toContain('WebAssembly');
});
