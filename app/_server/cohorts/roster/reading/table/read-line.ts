/** Reads people from a typed line, or from a list of addresses copied from a mail program. */
import type { RosterRow } from '#contract/roster/row.ts';
import { bareAddress, holdsAddress, maybeAddress, tidy, trimEnd } from './cells.ts';
import { isAffix, sayName } from './names.ts';
import { splitLine } from './separate.ts';

export type Entry = Pick<RosterRow, 'name' | 'email'>;

/** The characters that separate people, or one person's fields. */
const marks = ';,|\t，、；';

/**
 * `cells` is the line, already split at `separator`. A name belongs to the address after it, or to the one before it if
 * the line starts with an address and ends with a name. A leftover name is a person whose address is missing.
 */
export function readLine(cells: readonly string[], separator: string): Entry[] {
  const parts = cells.flatMap((cell) => {
    const [first, ...others] = holdsAddress(cell) ? splitLine(cell, marks) : [{ cell, mark: '' }];
    return [{ ...first!, mark: separator }, ...others];
  });
  const entries = parts.flatMap(({ cell, mark }) => entriesIn(cell).map((entry) => ({ ...entry, mark })));
  const leads = entries[0]?.name === '' && entries.at(-1)?.email === '';
  const found: Entry[] = [];
  let names: string[] = [];
  const leave = () => {
    for (const name of names) found.push({ name, email: '' });
    names = [];
  };
  for (const { name, email, mark } of leads ? entries.toReversed() : entries) {
    if (email === '') {
      names.push(name);
      continue;
    }
    // "Hopper, Grace <grace@example.test>"
    const family = name !== '' && /[,，、]/.test(mark) ? takeFamily(names, name) : undefined;
    const halved = family !== undefined && family !== name;
    const whole = name === '' ? takeName(names, leads) : halved ? sayName(`${family}, ${name}`) : name;
    leave();
    found.push({ name: whole, email });
  }
  leave();
  return leads ? found.toReversed() : found;
}

/** Takes what stands before the last comma of a name. In "Moss, Pat, Dr." that is two parts. */
const takeFamily = (names: string[], last: string): string | undefined =>
  names.length > 1 && (isAffix(last) || isAffix(names.at(-1)!)) ? names.splice(-2).join(', ') : names.pop();

/**
 * Takes the last name in the list, or all of them if they are single words: a given and a family name in separate
 * cells.
 */
function takeName(names: string[], reversed: boolean): string {
  const single = names.every((name) => !name.includes(' '));
  const taken = names.splice(single ? 0 : -1);
  return (reversed ? taken.toReversed() : taken).join(' ');
}

/** Usually returns one entry. Addresses separated only by spaces are separate people. */
function entriesIn(part: string): Entry[] {
  const words = wordsOf(part);
  const at = words.flatMap((word, index) => (/@|^<.+>$/.test(word) ? [index] : []));
  if (at.length === 0) {
    const mistyped = words.findLast(maybeAddress) ?? '';
    const name = words.filter((word) => word !== mistyped);
    return [entry(name, mistyped)].filter((found) => found.name !== '' || found.email !== '');
  }
  // "ada@example.test Ada" or "Ada ada@example.test": the first entry sets the order for the rest.
  const leads = at[0] === 0 && at.at(-1) !== words.length - 1;
  return at.map((index, which) => {
    const [start, end] = leads ? [index + 1, at[which + 1]] : [which === 0 ? 0 : at[which - 1]! + 1, index];
    const after = !leads && which === at.length - 1 ? words.slice(index + 1) : [];
    return entry([...words.slice(start, end), ...after], words[index]!);
  });
}

/**
 * Text in angle brackets is one word. Drops an address that a mail program used in place of a name: `ada@example.test
 * <ada@example.test>`.
 */
function wordsOf(part: string): string[] {
  const spaced = tidy(part)
    .replaceAll(/<?mailto:/gi, (found) => (found.startsWith('<') ? '<' : ''))
    .replaceAll(/[([{:](?=[^\s([{:]+@)/g, ' $&');
  const words = spaced.match(/<[^<>]*>|[^\s<]+|</g) ?? [];
  const address = (word = '') => bareAddress(word).toLowerCase();
  return words.filter((word, index) => !(word.includes('@') && address(word) === address(words[index + 1])));
}

/** Drops list bullets, numbers and dashes. */
function entry(words: readonly string[], address: string): Entry {
  const name = tidy(words.join(' ')).replace(/^[^\p{L}\p{M}\ufffd"'“”„«‘’(]+/u, '');
  return { name: sayName(trimEnd(name, ' :;,/|=–—([{<-')), email: bareAddress(address) };
}
