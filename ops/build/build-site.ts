/**
 * Builds the site: the editor's files with esbuild, and the rest with Next. ops/build/products.ts sets its environment.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { stop } from 'esbuild';
import { bundleEditor } from './editor-bundle.ts';
import { unbundle } from './unbundled.ts';

const { files, names } = await bundleEditor(process.env.NEXT_DIST_DIR!);
// Frees esbuild's memory for Next.
await stop();

const env = { ...process.env, NEXT_PUBLIC_EDITOR_FILES: names, BUILD_ALIASES: JSON.stringify(unbundle()) };
const next = spawn(process.execPath, ['node_modules/next/dist/bin/next', 'build'], { env, stdio: 'inherit' });
process.once('SIGTERM', () => next.kill());
const [code] = (await once(next, 'exit')) as [number | null];
if (code !== 0) process.exit(code ?? 1);

for (const { path, contents } of files) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, contents);
}
