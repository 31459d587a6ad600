/** Turns a solution into a mutant, by replacing parts of its text. The site does this for an upload, so the work is bounded. */
import { fileBytesMax } from '#contract/folder/files.ts';

/** Source code. Several lines form a list, each indented relative to the line on which the first begins. */
type Code = string | readonly string[];

/** A part of the solution, which must occur exactly once, and its replacement. A line left empty is removed. */
export type Edit = readonly [part: Code, replacement: Code];

/** Drops a solution's opening comment, which isn't true of its mutants. */
export const withoutHead = (solution: string): string => solution.replace(/^((\/\/|# ).*\n)+/, '');

const placesOf = (edits: readonly Edit[], solution: string) =>
  edits.map((edit) => placeOf(edit, solution)).sort((a, b) => a.from - b.from);

export const overlap = (edits: readonly Edit[], solution: string): boolean =>
  placesOf(edits, solution).some(({ from }, index, places) => from < (places[index - 1]?.to ?? 0));

export const mutantTooLarge = `the mutant would be larger than ${fileBytesMax / 1024} KiB. Shorten it.`;

/** Applies every edit. Parts are matched against the original solution, never against another edit's replacement. */
export function applied(edits: readonly Edit[], solution: string): string {
  const places = placesOf(edits, solution);
  const growth = places.reduce((sum, one) => sum + lengthOf(one.pieces, one.indentation) - (one.to - one.from), 0);
  if (solution.length + growth > fileBytesMax) throw new Error(mutantTooLarge);
  let source = '';
  let end = 0;
  for (const { from, to, pieces, indentation } of places) {
    if (from < end) throw new Error(`two parts overlap in:\n${solution.slice(from, end)}`);
    source += solution.slice(end, from) + pieces.join(indentation);
    end = to;
  }
  return source + solution.slice(end);
}

interface Occurrence {
  from: number;
  to: number;
  /** Where its first line begins. */
  line: number;
  indentation: string;
}

function placeOf([part, replacement]: Edit, solution: string) {
  const all = occurrencesOf(part, solution);
  if (all.length !== 1) throw new Error(`a part is there ${all.length} times, not once:\n${piecesOf(part).join('')}`);
  const { from, to, line, indentation } = all[0]!;
  const emptied = replacement === '' && from === line + indentation.length && solution[to] === '\n';
  return { from: emptied ? line : from, to: emptied ? to + 1 : to, pieces: piecesOf(replacement), indentation };
}

/** Both are per part. The second is in characters. */
const candidatesMax = 1_000;
const comparedMax = 1_000_000;
/** `indexOf` can take quadratic time for a longer text. */
const startMax = 200;

function occurrencesOf(part: Code, solution: string): Occurrence[] {
  const pieces = piecesOf(part);
  const start = (typeof part === 'string' ? part : part[0]!).slice(0, startMax);
  const found: Occurrence[] = [];
  let candidates = 0;
  let compared = 0;
  let line = 0;
  let lineEnd = -1;
  let indentation = '';
  for (let from = solution.indexOf(start); from >= 0; from = solution.indexOf(start, from + 1)) {
    if (++candidates > candidatesMax || compared > comparedMax)
      throw new Error(`the start of a part is there too often. Begin with something rarer than:\n${start}`);
    if (from > lineEnd) {
      line = solution.lastIndexOf('\n', from - 1) + 1;
      lineEnd = solution.includes('\n', from) ? solution.indexOf('\n', from) : solution.length;
      indentation = /^[ \t]*/.exec(solution.slice(line))![0];
    }
    const to = from + lengthOf(pieces, indentation);
    if (to > solution.length) continue;
    compared += to - from;
    if (solution.slice(from, to) === pieces.join(indentation)) found.push({ from, to, line, indentation });
  }
  return found;
}

/** Cuts the code wherever indentation belongs, so that its length is known before it is built. */
const piecesOf = (code: Code): string[] =>
  typeof code === 'string' ? [code] : code.join('\n').split(/(?<=\n)(?!\n|$)/);

const lengthOf = (pieces: readonly string[], indentation: string): number =>
  pieces.reduce((sum, piece) => sum + piece.length, (pieces.length - 1) * indentation.length);
