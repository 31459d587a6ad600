/** Counts words and sentences in learners' prose. Pure, so that the page and the server agree. */
import { sentencesIn } from './sentence-ends.ts';

const words = new Intl.Segmenter('en', { granularity: 'word' });

/**
 * Collapses white space and removes invisible characters: soft hyphens, zero-width and bidirectional controls. U+0000
 * becomes U+FFFD, as in a stored analysis.
 */
export const visible = (text: string): string =>
  text
    .toWellFormed()
    .replaceAll('\u0000', '\uFFFD')
    .replaceAll(/[\u00AD\u200B-\u200F\u202A-\u202E\u2060-\u2064\u2066-\u2069\uFEFF]/g, '')
    .replaceAll(/\s+/gu, ' ')
    .trim();

/**
 * Full stops and colons, except inside a number. Unicode joins words across them, so “node.js” is one word. Chromium’s
 * tables don't, so a page that relied on them would disagree with the server.
 */
const stops = /(?!(?<=\p{N}).\p{N})[.:\u2024\uFE13\uFE52\uFE55\uFF0E\uFF1A]/gu;

/**
 * Counts visible words as Unicode segments them (UAX 29), also splitting at full stops and colons. Numbers count, but
 * bare punctuation and underscores don't.
 */
export function countWords(text: string): number {
  let count = 0;
  for (const { segment, isWordLike } of words.segment(visible(text).replaceAll(stops, ' ')))
    if (isWordLike && /[^_]/u.test(segment)) count += 1;
  return count;
}

/** A bullet would look like a dash once its line is joined to the previous one. */
const bullets = /^[ \t\u00A0]*[-–—*•] /gmu;

/**
 * Counts sentences as sentence-ends.ts splits them, which treats a doubtful case as one. A line break alone doesn't end
 * a sentence, and text without a word isn't one.
 */
export const countSentences = (text: string): number =>
  sentencesIn(visible(text.replaceAll(bullets, ' '))).filter((sentence) => countWords(sentence) > 0).length;
