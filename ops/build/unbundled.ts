/**
 * The libraries that Node loads for the site's server code, so that Next's build never reads them. With Next's own
 * `serverExternalPackages`, it would still parse their every file, to list what a deployment must copy.
 */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root } from './root.ts';

const folder = '.data-build/unbundled';

/** None may import React or Next, which the build replaces. */
const libraries = [
  '@prisma/adapter-pg',
  '@prisma/client/runtime/client',
  '@prisma/client/runtime/query_compiler_fast_bg.postgresql.mjs',
  '@prisma/client/runtime/query_compiler_fast_bg.postgresql.wasm-base64.mjs',
  '@prometheus-io/client',
  'bowser',
  'hast-util-raw',
  'katex',
  'next-auth/jwt',
  'pg',
  'rate-limiter-flexible',
  'rehype-highlight',
  'remark-gfm',
  'temporal-polyfill',
  'write-excel-file/node',
  'zod',
];

/** Writes a stand-in for each library, and returns Turbopack's aliases. Browsers still get the library itself. */
export function unbundle(): Record<string, { browser: string; default: string }> {
  mkdirSync(join(root, folder), { recursive: true });
  return Object.fromEntries(libraries.map((name) => [name, { browser: name, default: writeStandIn(name) }]));
}

function writeStandIn(name: string): string {
  const standIn = `./${folder}/${name.replaceAll('/', '-')}.cjs`;
  // The file that an import would choose. The path is relative, because a package's built site runs in another folder.
  const file = JSON.stringify(`/${relative(root, fileURLToPath(import.meta.resolve(name)))}`);
  // Another build may be reading it.
  const draft = join(root, `${standIn}.${process.pid}`);
  writeFileSync(draft, `module.exports = require(/* turbopackIgnore: true */ process.cwd() + ${file});\n`);
  renameSync(draft, join(root, standIn));
  return standIn;
}
