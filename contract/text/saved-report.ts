/** The result of reading a saved report, and the limits on it. The browser imports this file, too. */
import { reportLimit } from '../access/body-limits.ts';
import { type Refused, refused } from './refused.ts';

/** A single-file page carries all its images. */
export const fileLimitBytes = reportLimit.bytes;
/** The site searches the whole text for each quotation. */
export const textLimitBytes = 2 * 1024 * 1024;
/** A file with fewer words is the wrong file, or the shell of a page that a script would have filled. */
export const leastWords = 50;

export interface SavedFile {
  name: string;
  bytes: Uint8Array;
}

export interface Report {
  /** The file's own title, if it has one. */
  title: string | null;
  /** Keeps the file's line breaks, as `\n`. */
  text: string;
  words: number;
  /** The words outside menus, links and cookie notices. */
  bodyWords: number;
}

export type Reading = { kind: 'read'; report: Report } | Refused;

export const saveAsPage =
  'Open the report in your browser and save it as “Webpage, Complete”, or copy its text into a .txt file.';
export const saveWhenLoaded =
  'If a script fills the page, wait until the report shows, then save it as “Webpage, Complete” or copy its text into a .txt file.';
export const fileTooLarge = refused(
  'The file is larger than 50 MB. Save the page as “Webpage, Complete” and import only the .html file, which has no images.',
);

/** "1,480 words" */
export const inWords = (words: number): string => `${words.toLocaleString('en-GB')} ${words === 1 ? 'word' : 'words'}`;

/** For example: “What happened on 3 March”, 1,480 words */
export const summaryOf = ({ title, words }: Pick<Report, 'title' | 'words'>): string =>
  `${title === null ? 'an untitled text' : `“${title}”`}, ${inWords(words)}`;

/** Normalises line ends and drops colour codes and control characters, which a terminal would obey. */
export const printable = (text: string): string =>
  text.replaceAll(/\r{1,2}\n|[\r\v\f\u0085\u2028\u2029]/g, '\n').replaceAll(/(?![\n\t])\p{Cc}(?:\[[\d;]*m)?/gu, '');

/** The start of a text, on one line. */
export function openingOf(text: string, length = 300): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length <= length ? line : `${line.slice(0, length).replace(/ \S*$/, '').toWellFormed()} …`;
}
