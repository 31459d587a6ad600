/**
 * Refuses a command whose flags npm kept. Putting them back would be a guess, because npm parts `--seed 5` into a switch
 * and a stray argument.
 */
'use strict';
const { keptFlags } = require('./kept-flags.cjs');
const { shellWord } = require('./shell-word.cjs');

/** What a value looks like, by its placeholder in a usage. */
const shapes = { N: /^\d+$/, 'YYYY-MM-DD': /^\d{4}-/, FILE: /\.json$/, "'COMMAND'": /[ /]/ };

/**
 * The arguments with the flags among them. Unless each stray value clearly belongs to one flag, it gives their pattern.
 * @param {string[]} given
 * @param {import('./kept-flags.cjs').Settings} kept
 * @param {Map<string, string | undefined>} placeholders
 */
function mended(given, kept, placeholders) {
  let rest = given;
  let isClear = true;
  const flags = [...kept].map(([name, value]) => {
    const placeholder = placeholders.get(name);
    if (value === '') return `--${name} ${placeholder}`;
    // npm joins a repeated flag's values with empty lines.
    if (value !== 'true')
      return value
        .split('\n\n')
        .map((one) => shellWord(`--${name}=${one}`))
        .join(' ');
    if (placeholder === undefined) return `--${name}`;
    const fitting = rest.filter((word) => (shapes[placeholder] ?? /^[^-]/).test(word));
    isClear &&= fitting.length === 1;
    rest = rest.filter((word) => word !== fitting[0]);
    return `--${name} ${isClear ? shellWord(fitting[0]) : placeholder}`;
  });
  return [...(isClear ? rest.map(shellWord) : ['…']), ...flags].join(' ');
}

/**
 * One line, or undefined if npm kept no flag.
 * @param {import('./help.cjs').Call} call
 * @param {number} [npmPid]
 */
function flagRefusal({ typed, usage, given }, npmPid) {
  const options = Object.keys(usage.options ?? {}).filter((option) => option.startsWith('--'));
  const placeholders = new Map(options.map((option) => option.slice(2).split(' ')));
  const kept = keptFlags([...placeholders.keys()], npmPid);
  if (kept.size === 0) return undefined;
  const names = [...kept].map(([name, value]) => (value === '' && !placeholders.get(name) ? `no-${name}` : name));
  const listed = (some) => some.map((name) => `${name.length === 1 ? '-' : '--'}${name}`).join(' ');
  const opening = `npm kept ${listed(names)} for itself, so nothing was done.`;
  if (usage.takesAnyOption) return `${opening} Put options after two dashes: ${typed} … ${listed(names)}`;
  const unknown = names.filter((name) => !placeholders.has(name));
  if (unknown.length === 0) return `${opening} Run: ${typed} ${mended(given, kept, placeholders)}`;
  const pattern = new Set([typed, usage.takes, ...options.map((option) => `[${option}]`)].filter(Boolean));
  return `${opening} This command has no ${listed(unknown)}. Usage: ${[...pattern].join(' ').replace(/ --$/, '')}`;
}

module.exports = { flagRefusal };
