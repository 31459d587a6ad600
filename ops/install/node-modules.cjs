/**
 * Reads and changes a node_modules. A package counts as installed only if npm's own record lists it. Both npm and we
 * write that record last, so each recognises the other's work, and a half-unpacked package never counts.
 */
'use strict';
const fs = require('node:fs');
const { dirname, join, relative } = require('node:path');
const { folderOf, only } = require('./lockfile.cjs');

/** @typedef {import('./lockfile.cjs').Packages} Packages */

const record = 'node_modules/.package-lock.json';

/**
 * @param {string} root
 * @returns {Packages}
 */
function readInstalled(root) {
  try {
    const { packages } = JSON.parse(fs.readFileSync(join(root, record), 'utf8'));
    return only(packages, (path) => fs.existsSync(join(root, path, 'package.json')));
  } catch {
    return {};
  }
}

/**
 * Moves whole packages in, each by one rename, and touches no other. Their outdated versions end up in `from`.
 * @param {string} root
 * @param {{ from: string, packages: Packages }} unpacked
 */
function moveIn(root, { from, packages }) {
  const folders = new Set(Object.keys(packages).map(folderOf));
  const others = only(readInstalled(root), (path) => !folders.has(folderOf(path)));
  const note = (installed) => {
    fs.writeFileSync(join(from, 'record'), JSON.stringify({ lockfileVersion: 3, requires: true, packages: installed }));
    fs.renameSync(join(from, 'record'), join(root, record));
  };
  note(others);
  for (const folder of folders) {
    const target = join(root, folder);
    fs.mkdirSync(dirname(target), { recursive: true });
    if (fs.lstatSync(target, { throwIfNoEntry: false })) retire(target, join(from, `${folder}.outdated`));
    fs.renameSync(join(from, folder), target);
    for (const [name, file] of Object.entries(packages[folder].bin ?? {})) linkProgram(root, name, join(target, file));
  }
  note({ ...others, ...packages });
}

/**
 * @param {string} folder
 * @param {string} away
 */
function retire(folder, away) {
  try {
    fs.renameSync(folder, away);
  } catch (error) {
    // A container cannot rename a folder of its image.
    if (error.code !== 'EXDEV') throw error;
    fs.rmSync(folder, { recursive: true });
  }
}

/**
 * If two packages have a program of one name, the first keeps it, as with npm.
 * @param {string} root
 * @param {string} name
 * @param {string} file
 */
function linkProgram(root, name, file) {
  const link = join(root, 'node_modules/.bin', name);
  if (fs.existsSync(link)) return;
  fs.mkdirSync(dirname(link), { recursive: true });
  fs.rmSync(link, { force: true });
  fs.symlinkSync(relative(dirname(link), file), link);
}

module.exports = { linkProgram, moveIn, readInstalled };
