/** Makes one working copy: the sources, the libraries that it needs, and the built site if the package brings one. */
'use strict';
const { execFileSync, spawn } = require('node:child_process');
const fs = require('node:fs');
const { dirname, join } = require('node:path');

/** What `npm run package` adds. A tar file, because npm packs no links, and a build has some. */
const builtSite = 'built-site.tgz';

/**
 * The files that npm packs, except the built site. A linked checkout has many more.
 * @param {string} root
 */
function sourcesOf(root) {
  const below = (path) => {
    const stat = fs.statSync(join(root, path), { throwIfNoEntry: false });
    if (!stat || /\/generated$|\.test\.tsx?$/.test(path)) return [];
    return stat.isDirectory() ? fs.readdirSync(join(root, path)).flatMap((name) => below(`${path}/${name}`)) : [path];
  };
  const listed = readJson(root, 'package.json').files.filter((entry) => !entry.startsWith('!'));
  return ['package.json', 'package-lock.json', ...listed].flatMap(below).sort();
}

/** @param {{ root: string, copy: string, needs: import('./commands.cjs').Needs, earlier: string[] }} wanted */
async function fillCopy({ root, copy, needs, earlier }) {
  console.error(`Setting up this release’s ${needs === 'live' ? 'live runs' : needs} in ${dirname(copy)} (once) …`);
  for (const file of sourcesOf(root)) {
    fs.mkdirSync(dirname(join(copy, file)), { recursive: true });
    fs.copyFileSync(join(root, file), join(copy, file));
  }
  // Without the entry for the package itself, which has its version.
  const lockOf = (folder) => JSON.stringify({ ...readJson(folder, 'package-lock.json').packages, '': null });
  const twin = earlier.find((other) => lockOf(other) === lockOf(copy));
  if (twin) share(join(twin, 'node_modules'), join(copy, 'node_modules'));
  if (needs === 'site' && fs.existsSync(join(root, builtSite)))
    execFileSync('tar', ['-xzf', join(root, builtSite), '--no-same-owner', '-C', copy]);
  await install(copy, needs);
}

/**
 * Copies a folder with hard links, which saves a gigabyte.
 * @param {string} from
 * @param {string} to
 */
function share(from, to) {
  fs.mkdirSync(to);
  for (const entry of fs.readdirSync(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory()) share(source, target);
    else if (entry.isSymbolicLink()) fs.symlinkSync(fs.readlinkSync(source), target);
    else
      try {
        fs.linkSync(source, target);
      } catch {
        // A file system without hard links.
        fs.copyFileSync(source, target);
      }
  }
}

/**
 * The bootstrap reports its own progress and failures. Standard output is reserved for the command.
 * @param {string} copy
 * @param {import('./commands.cjs').Needs} needs
 */
function install(copy, needs) {
  const child = spawn(process.execPath, [join(copy, 'ops/bootstrap.cjs'), '--install', needs], {
    stdio: ['ignore', 2, 2],
  });
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  const passOn = (signal) => child.kill(signal);
  for (const signal of signals) process.on(signal, passOn);
  // npx leaves a shell between itself and us, which ends on a signal and passes none on.
  const parent = process.ppid;
  const orphaned = () => process.env.npm_lifecycle_event && process.ppid !== parent;
  const watching = setInterval(() => orphaned() && passOn('SIGTERM'), 1000).unref();
  return new Promise((resolve, reject) => {
    child.once('error', reject).once('exit', (exitCode) => {
      clearInterval(watching);
      for (const signal of signals) process.off(signal, passOn);
      if (exitCode === 0) resolve();
      else reject(Object.assign(new Error(), { exitCode }));
    });
  });
}

/**
 * @param {string} folder
 * @param {string} file
 */
const readJson = (folder, file) => JSON.parse(fs.readFileSync(join(folder, file), 'utf8'));

module.exports = { builtSite, fillCopy, share, sourcesOf };
