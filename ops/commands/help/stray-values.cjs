/**
 * npm parts `--seed 5` into a switch and an argument, and does not say where the switch stood. This module finds the
 * value among the arguments by what it looks like.
 */
'use strict';
const { existsSync } = require('node:fs');
const { join, resolve } = require('node:path');

/** A slug of ours, or a kata's folder. @param {string} word */
const isKata = (word) =>
  (/^[\w-]+$/.test(word) && existsSync(join(__dirname, '../../../content/katas', word))) ||
  existsSync(resolve(process.env.INIT_CWD ?? '.', word, 'kata.json'));

/** What a value looks like, by its placeholder in a usage. A placeholder without an entry allows any word. */
const shapes = {
  N: /^\d+$/,
  'YYYY-MM-DD': /^\d{4}-/,
  ID: /^[\w-]+$/,
  NAME: /^[a-z][\w/+-]*$/i,
  FILE: /(?<!\.([cm]?[jt]s|py|go))$/i,
  "'COMMAND'": /(?<!^\S*\.json)$/,
};

/**
 * @param {string} word
 * @param {string} placeholder
 * @param {import('./usages.cjs').Usage} usage
 */
function fits(word, placeholder, usage) {
  if (placeholder.includes('|')) return placeholder.split('|').includes(word);
  if (['KATA', 'SLUG'].includes(placeholder)) return true;
  const isAction = Object.hasOwn(usage.options ?? {}, word);
  return !isAction && !isKata(word) && (shapes[placeholder]?.test(word) ?? true);
}

/**
 * @typedef {{ name: string, placeholder: string }} PartedFlag
 * @typedef {{ values: string[], rest: string[] }} Reading each flag's value, and the other words
 */

/**
 * Every way to give each flag a word that fits it. A repeated flag takes its values in their order.
 * @param {PartedFlag[]} flags
 * @param {string[]} words
 * @param {import('./usages.cjs').Usage} usage
 * @returns {Reading[]}
 */
function readings([flag, ...others], words, usage, from = 0) {
  if (flag === undefined) return [{ values: [], rest: words }];
  return words.flatMap((word, at) => {
    if (at < from || !fits(word, flag.placeholder, usage)) return [];
    const left = words.filter((_, index) => index !== at);
    const further = readings(others, left, usage, others[0]?.name === flag.name ? at : 0);
    return further.map(({ values, rest }) => ({ values: [word, ...values], rest }));
  });
}

/**
 * Undefined unless the words allow exactly one reading. `--seed 1 --schedules 50` allows two.
 * @param {PartedFlag[]} flags
 * @param {string[]} words
 * @param {import('./usages.cjs').Usage} usage
 * @returns {Reading | undefined}
 */
function reuniteValues(flags, words, usage) {
  const found = readings(flags, words, usage);
  return new Set(found.map((reading) => JSON.stringify(reading))).size === 1 ? found[0] : undefined;
}

module.exports = { reuniteValues };
