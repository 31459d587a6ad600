/** Lays generated code out for the editor's 80 columns, as each language's formatter would. */

import { joinerInUse } from '#contract/text/invisible-marks.ts';

export const columns = 80;

/** Lines, in nested lists. `false` and `undefined` stand for a part that this kata lacks. */
export type Lines = string | false | undefined | readonly Lines[];

const linesOf = (lines: Lines): string[] => (typeof lines === 'string' ? [lines] : lines ? lines.flatMap(linesOf) : []);

export const textOf = (...lines: Lines[]): string => `${linesOf(lines).join('\n')}\n`;

export const indented = (indent: string, ...lines: Lines[]): string[] =>
  linesOf(lines).map((line) => `${indent}${line}`.trimEnd());

/** Puts an empty line between the parts. */
export const spaced = (...parts: Lines[]): string[] =>
  parts
    .map(linesOf)
    .filter((part) => part.length > 0)
    .flatMap((part, index) => (index === 0 ? part : ['', ...part]));

const invisibles = new RegExp(`(?!${joinerInUse.source})\\p{C}`, 'gu');

/** Some invisible characters end a line, or stop a compiler. Those that spell a Persian word do neither. */
export const visible = (text: string): string => text.replaceAll(invisibles, '');

/** A long word stays whole. */
export function wrapped(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of visible(text).match(/\S+/g) ?? []) {
    if (lines.length > 0 && lines.at(-1)!.length + 1 + word.length <= width) lines.push(`${lines.pop()} ${word}`);
    else lines.push(word);
  }
  return lines;
}

export const bulleted = (texts: readonly string[], width: number): string[] =>
  texts.flatMap((text) => wrapped(text, width - 2).map((line, index) => `${index === 0 ? '-' : ' '} ${line}`));

/** `head(parameters)tail`, with a line for each parameter if one line would be too wide. */
export function signature(head: string, parameters: string[], tail: string, width: number, indent: string): string[] {
  const line = `${head}(${parameters.join(', ')})${tail}`;
  if (line.length <= width) return [line];
  return [`${head}(`, ...parameters.map((parameter) => `${indent}${parameter},`), `)${tail}`];
}
