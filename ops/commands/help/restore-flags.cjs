/** Gives a command the flags that npm kept, and refuses the call only if its meaning is lost or a guess could do harm. */
'use strict';
const { takeKeptFlags } = require('./kept-flags.cjs');
const { reuniteValues } = require('./stray-values.cjs');
const { forContributors } = require('./usages.cjs');

/** These commands change no installation's data, so a flag that they misread or ignore costs only a second try. */
const harmless = new Set([
  'backup',
  'build',
  'doctor',
  'example',
  'grade',
  'katas',
  'live',
  'package',
  'verify',
  ...Object.keys(forContributors),
]);

/** npm has these settings too. Unlike --dry-run, none of them asks a command to do less, or something else. */
const idle = new Set(['force', 'json', 'long', 'parseable']);

/** @param {import('./kept-flags.cjs').Flag} flag */
const spelling = ({ name, value }) => `${name.length === 1 ? '-' : '--'}${value === '' ? 'no-' : ''}${name}`;

/** @param {import('./kept-flags.cjs').Flag[]} flags */
const listed = (flags) => [...new Set(flags.map(spelling))].join(' ');

/**
 * @param {import('./help.cjs').Call} call
 * @returns {{ args: string[], warning?: string } | { refusal: string }} `args` replace the given ones
 */
function restoreFlags({ name, typed, usage, given }) {
  const options = Object.keys(usage.options ?? {}).filter((option) => option.startsWith('--'));
  const placeholders = new Map(options.map((option) => option.slice(2).split(' ')));
  const kept = takeKeptFlags([...placeholders.keys()]);
  const refuse = (problem, lead = 'Put options after two dashes') => {
    const pattern = [
      typed,
      usage.takes,
      ...options.map((option) => `[${option}]`),
      usage.takesAnyOption && '[OPTIONS]',
    ];
    const usageLine = [...new Set(pattern.filter(Boolean))].join(' ').replace(/ --$/, '');
    return { refusal: `${problem}, so nothing was done. ${lead}: ${usageLine}` };
  };

  const isKnown = (flag) => placeholders.has(flag.name) || (usage.takesAnyOption && !idle.has(flag.name));
  const isOff = (flag) => placeholders.has(flag.name) && ['', 'false'].includes(flag.value);
  const known = kept.flags.filter((flag) => isKnown(flag) && !isOff(flag));
  const unknown = kept.flags.filter((flag) => !isKnown(flag) && !idle.has(flag.name));
  if (!harmless.has(name)) {
    if (unknown.length > 0) return refuse(`this command has no ${listed(unknown)}`, 'Usage');
    const doubtful = kept.mayBeInherited ? known.filter((flag) => !idle.has(flag.name)) : [];
    if (doubtful.length > 0) return refuse(`npm kept ${listed(doubtful)} for itself`);
  }

  // Only `--` lets a word with a dash through, so the stray values stand before the first such word.
  const end = [...given, '-'].findIndex((word) => word.startsWith('-'));
  const flags = known.map((flag) => ({ ...flag, placeholder: placeholders.get(flag.name) }));
  // A tool's short flag, such as Playwright's -g, probably had one of these words as its value.
  const short = end > 0 ? flags.filter((flag) => flag.name.length === 1) : [];
  const parted = [...short, ...flags.filter((flag) => flag.placeholder && flag.value === 'true')];
  const reading = short.length === 0 && reuniteValues(parted, given.slice(0, end), usage);
  if (!reading) return refuse(`npm did not pass on which value belongs to ${listed(parted)}`);

  const restored = flags.map((flag) => {
    const value = reading.values[parted.indexOf(flag)] ?? (['', 'true'].includes(flag.value) ? undefined : flag.value);
    return value === undefined ? spelling(flag) : `--${flag.name}=${value}`;
  });
  return {
    args: [...reading.rest, ...restored, ...given.slice(end)],
    ...(unknown.length > 0 && { warning: `Warning: this command has no ${listed(unknown)}, and goes on without it.` }),
  };
}

module.exports = { restoreFlags };
