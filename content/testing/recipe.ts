/** Follows the commands and edits of a page of the docs in a copy of the repository. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const root = join(import.meta.dirname, '../..');
const sources = ['app', 'content', 'contract', 'grader', 'ops', 'prisma', 'domain', 'worker'];
const configs = ['package.json', 'prisma.config.ts', 'tsconfig.json', 'vitest.config.ts'];
const ignored = ['node_modules', 'content/generated', 'prisma/generated'];

/**
 * The sandbox process cannot read its packages through links: see `sandboxCode` in
 * grader/sandbox/confine/code-paths.ts.
 */
const sandboxPackages = ['acorn', 'acorn-walk', 'isolated-vm', 'node-gyp-build'];

/** The real bootstrap may install packages, which must never happen to the shared node_modules. */
const bootstrapWithoutInstall = `process.exitCode =
  require('child_process').spawnSync(process.execPath, process.argv.slice(2), { stdio: 'inherit' }).status ?? 1;`;

/** Copies the working tree, including uncommitted changes, and links to its installed packages. */
export function copyRepository(copy: string): void {
  for (const path of [...sources, ...configs]) cpSync(join(root, path), join(copy, path), { recursive: true });
  mkdirSync(join(copy, 'node_modules'));
  for (const name of readdirSync(join(root, 'node_modules'))) {
    const from = join(root, 'node_modules', name);
    const to = join(copy, 'node_modules', name);
    if (sandboxPackages.includes(name)) cpSync(from, to, { recursive: true });
    // The other hidden entries include caches, which the copy must not share.
    else if (name === '.bin' || !name.startsWith('.')) symlinkSync(from, to);
  }
  writeFileSync(join(copy, 'ops/bootstrap.cjs'), bootstrapWithoutInstall);
}

/** Hashes every file in the copy, by path. Leaves out installed packages and generated files, which git ignores. */
export function hashFiles(copy: string, folder = copy): Record<string, string> {
  const hashes: Record<string, string> = {};
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (ignored.includes(relative(copy, path))) continue;
    if (entry.isDirectory()) Object.assign(hashes, hashFiles(copy, path));
    else hashes[relative(copy, path)] = createHash('sha256').update(readFileSync(path)).digest('hex');
  }
  return hashes;
}

/**
 * Runs the `sh` blocks and applies the `diff` blocks, in order. Returns what the commands printed, and throws if one
 * fails.
 */
export function follow(markdown: string, copy: string): string {
  let printed = '';
  for (const [, language, block] of markdown.matchAll(/^```(sh|diff)\n(.*?)^```$/gms)) {
    if (language === 'sh') printed += run(block!, copy);
    else edit(block!, copy);
  }
  return printed;
}

function run(script: string, cwd: string): string {
  // One worker, because other tests are running beside this one.
  const env = { ...process.env, VITEST_MAX_WORKERS: '1', NO_COLOR: '1', npm_config_update_notifier: 'false' };
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], {
    cwd,
    env,
    encoding: 'utf8',
    timeout: 300_000,
  });
  if (status !== 0) throw new Error(`These commands failed:\n${script}\n${stdout}${stderr}`);
  return stdout;
}

/** A diff starts with `--- PATH`. Its hunks are separated by `@@` and have no line numbers. */
function edit(diff: string, copy: string): void {
  const [, path, hunks] = /^--- (\S+)\n(.*)/s.exec(diff)!;
  const file = join(copy, path!);
  for (const hunk of hunks!.split('@@\n')) {
    const before = hunk.replace(/^\+.*\n|^./gm, '');
    const after = hunk.replace(/^-.*\n|^./gm, '');
    const around = readFileSync(file, 'utf8').split(before);
    if (around.length !== 2) throw new Error(`${path} must contain this exactly once:\n${before}`);
    writeFileSync(file, around.join(after));
  }
}
