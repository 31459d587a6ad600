/**
 * A shell that loads a settings file with Windows line ends leaves a carriage return after each value. This is plain
 * JavaScript, because the bootstrap and the package's command need it on the machine's own Node.
 */
'use strict';
const { existsSync } = require('node:fs');
const { resolve } = require('node:path');

const dataFolders = ['DATA_DIR', 'BACKUP_DIR', 'QUORUM_DOJO_HOME'];

/**
 * The variables without those characters. Earlier releases made folders with one in their name. Such a folder stays in
 * use, or the site would start empty.
 * @param {Record<string, string | undefined>} env
 * @param {string} base where relative paths start
 * @returns {Record<string, string | undefined>}
 */
function withoutLineEnds(env, base) {
  const clean = { ...env };
  for (const [name, value = ''] of Object.entries(env)) {
    if (!/\r\n?$/.test(value) || (dataFolders.includes(name) && existsSync(resolve(base, value)))) continue;
    // Not only the last: BACKUP_DIR=$DATA_DIR/backups has two.
    clean[name] = value.replace(/\r(\n$)?/g, '');
  }
  return clean;
}

module.exports = { withoutLineEnds };
