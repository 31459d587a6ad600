import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isUpToDate, site } from '../build/products.ts';
import { root } from '../build/root.ts';

/** The tests share the site's own build, but never replace it, because a site may be running from it. */
export function distDirForTests(usual = process.env.NEXT_DIST_DIR ?? '.next'): string {
  return !existsSync(join(root, usual)) || isUpToDate(site(usual)) ? usual : `${usual}-tests`;
}
