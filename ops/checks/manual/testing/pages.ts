/** Reads the manual for the tests that keep it true: its pages, sections, tables and code blocks. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '#ops/build/root.ts';

/** Paths from the repository's root. */
export const pages: readonly string[] = globSync(['*.md', 'docs/**/*.md'], { cwd: root }).toSorted();

export const textOf = (file: string): string => readFileSync(join(root, file), 'utf8');

/** The first group of every match. */
export const captures = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, found]) => found!);

const block = /^ *```(\w*).*\n([^]*?)^ *```$/gm;

export const blocksOf = (page: string, language: string): string[] =>
  [...textOf(page).matchAll(block)].filter(([, named]) => named === language).map(([, , code]) => code!);

/** The page without its code blocks. */
export const proseOf = (page: string): string => textOf(page).replace(block, '');

/** Everything in backticks. */
export const codeIn = (text: string): string[] => captures(text, /`([^`\n]+)`/g);

/** The anchors that GitHub gives the page's headings. */
export const anchorsOf = (page: string): string[] =>
  captures(proseOf(page), /^#+ (.+)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

/** The text between this heading and the next. Throws if the page has no such heading. */
export function sectionOf(page: string, heading: string): string {
  const sections = proseOf(page).split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`${page} has no heading "${heading}"`);
  return section;
}

/** The body rows of a table under this heading; `index` counts the section's tables from 0. */
export function tableOf(page: string, heading: string, index = 0): [string, string, ...string[]][] {
  const table = sectionOf(page, heading).match(/(?:^\|.*\n)+/gm)?.[index];
  if (table === undefined) throw new Error(`${page} has no table ${index} under "${heading}"`);
  const rows = table.trim().split('\n').slice(2);
  return rows.map((row) => captures(row, /\| *([^|]*?) *(?=\|)/g) as [string, string, ...string[]]);
}
