/**
 * Finds the flags that npm kept for itself, as it does with all that stand before `--`. Their only trace is a variable
 * such as npm_config_remove, and npm's real settings arrive in the same way.
 */
'use strict';
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');

/** @typedef {{ name: string, value: string }} Flag named as in `dry-run`; true is 'true', and false is empty */

/** npm 9 to 12 set these unasked, or for `--silent`. Knowing them saves asking npm at every command. */
const usual = new Set([
  'allow-scripts',
  'cache',
  'global-ignore-file',
  'global-prefix',
  'globalconfig',
  'init-module',
  'local-prefix',
  'loglevel',
  'metrics-registry',
  'node-gyp',
  'noproxy',
  'npm-version',
  'prefix',
  'user-agent',
  'userconfig',
]);

/** npm no longer lists these settings, but old service files still pass them. */
const retired = new Set(['always-auth', 'scripts-prepend-node-path', 'unsafe-perm']);

/** npm has these settings too, but they neither change how it runs a script nor how we fetch packages. */
const meantForUs = new Set([
  'all',
  'before',
  'browser',
  'depth',
  'diff',
  'dry-run',
  'force',
  'global',
  'json',
  'long',
  'message',
  'name',
  'parseable',
  'password',
  'read-only',
  'tag',
  'yes',
]);

const isOff = (value) => value === '' || value === 'false';
const variableOf = (name) => `npm_config_${name.replaceAll('-', '_')}`;
const nameOf = (key) =>
  key
    .toLowerCase()
    .replace(/^npm_config_/, '')
    .replaceAll('_', '-');

/** @param {string | undefined} file */
function readOptional(file) {
  try {
    return fs.readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}

/** The variables that npm itself started with. Only Linux shows them. Under `npm exec`, a shell may stand in between. */
function npmsEnvironment() {
  const status = (pid) => readOptional(`/proc/${pid}/status`) ?? '';
  const grandparent = /^PPid:\s*(\d+)/m.exec(status(process.ppid))?.[1];
  const npm = [process.ppid, grandparent].find((pid) => /^Name:\s*npm\b/.test(status(pid)));
  return npm === undefined ? undefined : readOptional(`/proc/${npm}/environ`)?.split('\0');
}

/**
 * The settings in the .npmrc files and in npm's own environment. A later one overrides an earlier. A value is null if
 * only npm can work it out, because it is a list or names a variable.
 * @param {string[]} inherited
 * @returns {Map<string, string | null>}
 */
function standingSettings(inherited) {
  const {
    npm_config_globalconfig: global,
    npm_config_userconfig: user,
    npm_config_local_prefix: project,
  } = process.env;
  const files = [global, user, join(project ?? '', '.npmrc')];
  const lines = [
    ...files.flatMap((file) => readOptional(file)?.split('\n') ?? []),
    ...inherited.filter((line) => /^npm_config_/i.test(line)),
  ];
  return new Map(
    lines.map((line) => {
      const [, key, list, text = 'true'] = /^(.*?)\s*(\[\])?\s*(?:[#;].*|=\s*(.*?)\s*)?$/s.exec(line.trim());
      const quoted = /^(["'])(.*)\1/.exec(text)?.[2];
      const value = inherited.includes(line) ? text : (quoted ?? text.replace(/\s*[#;].*/, ''));
      return [nameOf(key), list || value.includes('${') ? null : value];
    }),
  );
}

/**
 * Asks npm which settings it knows, which takes a fraction of a second.
 * @param {string[]} doubtful the names to hide from it
 */
function npmsSettings(doubtful) {
  const env = { ...process.env };
  for (const name of doubtful) delete env[variableOf(name)];
  const args = [env.npm_execpath, 'config', 'list', '--json', '--no-update-notifier'];
  const { status, stdout } = spawnSync(process.execPath, args, { env, encoding: 'utf8' });
  return status === 0 ? Object.keys(JSON.parse(stdout)).map(nameOf) : [];
}

/**
 * Also deletes the flags' variables, or an npm that we start would obey them: with -g, it would install globally.
 * @param {string[]} options the names of the command's own flags
 * @returns {{ flags: Flag[], mayBeInherited: boolean }} `mayBeInherited` if this system hides npm's environment
 */
function takeKeptFlags(options) {
  // Yarn and pnpm pass every flag on.
  if (!/np[mx]-cli\.c?js$/.test(process.env.npm_execpath ?? '')) return { flags: [], mayBeInherited: false };
  const inherited = npmsEnvironment();
  const standing = standingSettings(inherited ?? []);
  const isTyped = ([name, value]) => {
    if (name === 'yes' && value === '') return !isOff(standing.get(name));
    if (usual.has(name) || retired.has(name) || (meantForUs.has(name) && isOff(value))) return false;
    if (standing.has(name)) {
      const canDiffer = options.includes(name) && !meantForUs.has(name) && standing.get(name) !== null;
      return canDiffer ? value !== standing.get(name) : value === 'true' && isOff(standing.get(name));
    }
    if (inherited || options.includes(name) || meantForUs.has(name)) return true;
    // Let pass what may be exported for an add-on: build-from-source, say.
    return !name.includes('-') && ['', 'true'].includes(value);
  };
  const variables = Object.entries(process.env).filter(([key]) => /^npm_config_[^_/@]/.test(key));
  const kept = new Map(variables.map(([key, value]) => [nameOf(key), value]).filter(isTyped));

  const doubtful = [...kept.keys()].filter((name) => !options.includes(name) && !meantForUs.has(name));
  const npms = doubtful.length > 0 ? npmsSettings(doubtful) : [];
  for (const name of doubtful) if (npms.includes(name)) kept.delete(name);

  // npm reads --apply as -a -p -p -l -y.
  const ofApply = ['all', 'parseable', 'long', 'yes'];
  const isApply =
    ofApply.some((name) => kept.has(name)) && ofApply.every((name) => process.env[variableOf(name)] === 'true');
  for (const name of kept.keys()) delete process.env[variableOf(name)];
  if (isApply) {
    for (const name of ofApply) kept.delete(name);
    kept.set('apply', 'true');
  }
  // npm reads -g as --global, and -n as --no-yes.
  if (kept.delete('global')) kept.set('g', 'true');
  if (kept.get('yes') === '' && process.env.npm_command !== 'exec') {
    kept.delete('yes');
    kept.set('n', 'true');
  }
  // A command that asks no question honours --yes already, and npx has a question of its own.
  if (!options.includes('yes') || process.env.npm_command === 'exec') kept.delete('yes');
  // npm joins a repeated flag's values with empty lines.
  const flags = [...kept].flatMap(([name, values]) => values.split('\n\n').map((value) => ({ name, value })));
  return { flags, mayBeInherited: inherited === undefined };
}

module.exports = { takeKeptFlags };
