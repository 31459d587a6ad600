/** Answers `--help`. It runs on the machine's own Node, before anything is installed, so it imports no library. */
'use strict';
const { scripts } = require('../../../package.json');
const { forContributors, usages } = require('./usages.cjs');

/**
 * @typedef {object} Call
 * @property {string} name
 * @property {string} typed what stands before the arguments, such as `npm run grade --`
 * @property {import('./usages.cjs').Usage} usage
 * @property {string[]} given the arguments
 */

/** @param {Call} call */
function helpText({ name, typed, usage: { takes, does, options = {}, exits } }) {
  const names = Object.keys(options);
  const width = Math.max(...names.map((option) => option.length));
  const words = [typed, takes, names.some((option) => option.startsWith('--')) && '[OPTIONS]'];
  const paragraphs = [
    `Usage: ${words.filter(Boolean).join(' ').replace(/ --$/, '')}`,
    `${does[0].toUpperCase()}${does.slice(1)}.`,
    names.map((option) => `  ${option.padEnd(width)}  ${options[option]}`).join('\n'),
    exits && `Exit codes: ${exits}.`,
    name in forContributors && 'This command is for developers. What it has gained since 0.5.0 may change or go.',
  ];
  return paragraphs.filter(Boolean).join('\n\n');
}

/**
 * The call of the npm script that gives the bootstrap these arguments, or undefined if none does.
 * @param {string[]} args
 * @returns {Call | undefined}
 */
function scriptCall(args) {
  const bootstrap = 'exec node ops/bootstrap.cjs ';
  const line = `${bootstrap}${args.join(' ')} `;
  // The longest match, because `start:web` is `start` with an argument.
  const [name] = Object.keys(scripts)
    .filter((script) => line.startsWith(`${scripts[script]} `))
    .sort((one, other) => scripts[other].length - scripts[one].length);
  if (name === undefined) return undefined;
  return {
    name,
    typed: `npm ${['start', 'test'].includes(name) ? '' : 'run '}${name} --`,
    usage: usages[name],
    given: args.slice(scripts[name].slice(bootstrap.length).split(' ').length),
  };
}

module.exports = { helpText, scriptCall };
