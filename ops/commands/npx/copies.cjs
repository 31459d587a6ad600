/**
 * Working copies of the package. It cannot run where npm puts it: Node strips no types below node_modules, the build
 * writes beside the sources, and the next `npm install` would replace files under a running site. So each release is
 * copied to a folder named after its contents, where the lockfile's packages are installed. A copy holds no data, and
 * can always be made again.
 */
'use strict';
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const { join } = require('node:path');
const { isAlive } = require('../../install/turn.cjs');
const { fillCopy, sourcesOf } = require('./fill-copy.cjs');

/** Of each kind: the one in use and the one before it, for an operator who goes back. */
const copiesKept = 2;

/**
 * Resolves to a complete copy that serves these needs. The site's copy serves the judge too. An author uses the judge's,
 * to which the bootstrap adds the one library that it lacks.
 * @param {string} root of the package
 * @param {string} programs
 * @param {import('./commands.cjs').Needs} needs
 */
async function readyCopy(root, programs, needs) {
  const hash = createHash('sha256').update(`${process.platform} ${process.arch}`);
  for (const file of sourcesOf(root)) hash.update(`\0${file}\0`).update(fs.readFileSync(join(root, file)));
  const release = hash.digest('hex').slice(0, 12);
  const forJudge = fs.existsSync(join(programs, `site-${release}`)) ? 'site' : 'judge';
  const kind = needs === 'judge' || needs === 'author' ? forJudge : needs;
  const copy = join(programs, `${kind}-${release}`);
  if (fs.existsSync(copy)) return noteUse(copy);

  fs.mkdirSync(programs, { recursive: true });
  // It is renamed only when complete, so an interrupted or concurrent command leaves no partial copy.
  const growing = join(programs, `growing-${process.pid}`);
  try {
    remove(growing);
    await fillCopy({ root, copy: growing, needs: kind, earlier: copiesOf(programs, kind) });
    fs.renameSync(growing, copy);
  } catch (error) {
    remove(growing);
    if (!fs.existsSync(copy)) throw error;
  }
  noteUse(copy);
  removeOldCopies(programs, kind);
  return copy;
}

/**
 * Marks the copy as in use for as long as this process lives.
 * @param {string} copy
 */
function noteUse(copy) {
  const note = join(copy, '.users', String(process.pid));
  try {
    fs.mkdirSync(join(copy, '.users'), { recursive: true });
    fs.writeFileSync(note, '');
    process.on('exit', () => fs.rmSync(note, { force: true }));
  } catch {
    // The disk is full or read-only. Carry on, because the command may be the one that diagnoses that.
  }
  return copy;
}

/**
 * The last used first.
 * @param {string} programs
 * @param {string} kind
 */
function copiesOf(programs, kind) {
  const used = (copy) => fs.statSync(join(copy, '.users'), { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
  const names = fs.readdirSync(programs).filter((name) => new RegExp(`^${kind}-[0-9a-f]{12}$`).test(name));
  return names.map((name) => join(programs, name)).sort((one, other) => used(other) - used(one));
}

/**
 * @param {string} programs
 * @param {string} kind
 */
function removeOldCopies(programs, kind) {
  for (const copy of copiesOf(programs, kind).slice(copiesKept)) {
    const users = fs.existsSync(join(copy, '.users')) ? fs.readdirSync(join(copy, '.users')) : [];
    if (users.map(Number).some(isAlive)) continue;
    // Rename it first, or a half-removed copy would look complete.
    const leaving = join(programs, `growing-${process.pid}`);
    fs.renameSync(copy, leaving);
    remove(leaving);
  }
  for (const name of fs.readdirSync(programs))
    if (/^growing-\d+$/.test(name) && !isAlive(Number(name.slice('growing-'.length)))) remove(join(programs, name));
}

/** @param {string} folder */
const remove = (folder) => fs.rmSync(folder, { recursive: true, force: true });

module.exports = { readyCopy, removeOldCopies };
