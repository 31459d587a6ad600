import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { JSHandle, Page } from '@playwright/test';
import { build } from 'esbuild';
import { namesOf } from '#ops/build/editor-bundle.ts';
import type { InPage } from '#ui/runner/testing/in-page.ts';

const root = join(import.meta.dirname, '../../..');

/** Opens an idle page of the site, and returns the runner's functions there. They use the site's files and headers. */
export async function runnerIn(page: Page): Promise<JSHandle<InPage>> {
  const built = readdirSync(resolve(root, process.env.NEXT_DIST_DIR ?? '.next', 'static/editor'));
  const { outputFiles } = await build({
    entryPoints: [join(root, 'app/_ui/runner/testing/in-page.ts')],
    define: { 'process.env.NEXT_PUBLIC_EDITOR_FILES': JSON.stringify(namesOf(built.map((path) => ({ path })))) },
    bundle: true,
    write: false,
  });
  await page.goto('/robots.txt');
  return page.evaluateHandle<InPage>(`${outputFiles[0]!.text}runner`);
}
