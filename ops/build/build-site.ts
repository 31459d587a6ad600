/**
 * Builds the site: the editor's files with esbuild, and the rest with Next. ops/build/products.ts sets its environment.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { stop } from 'esbuild';
import { leastVersions } from '#contract/site/browsers.ts';
import { bundleEditor } from './editor-bundle.ts';
import { actionSaltOf } from './products.ts';
import { unbundle } from './unbundled.ts';

const { files, names } = await bundleEditor(process.env.NEXT_DIST_DIR!);
// Frees esbuild's memory for Next.
await stop();

const inputsHash = process.env.INPUTS_HASH!;
const env = {
  ...process.env,
  NEXT_PUBLIC_BUILD_ID: inputsHash.slice(0, 20),
  NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: actionSaltOf(inputsHash),
  NEXT_PUBLIC_EDITOR_FILES: names,
  BUILD_ALIASES: JSON.stringify(unbundle()),
  // Next compiles both scripts and styles for these.
  BROWSERSLIST: Object.entries(leastVersions)
    .map(([browser, version]) => `${browser} ${version}`)
    .join(),
};
const next = spawn(process.execPath, ['node_modules/next/dist/bin/next', 'build'], { env, stdio: 'inherit' });
process.once('SIGTERM', () => next.kill());
const [code] = (await once(next, 'exit')) as [number | null];
if (code !== 0) process.exit(code ?? 1);

for (const { path, contents } of files) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, contents);
}
