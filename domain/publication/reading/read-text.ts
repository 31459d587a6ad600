/**
 * Reads a report from the file that an operator saved. Pure, but an odd file can take minutes: call it through
 * read-apart.ts.
 */
import PostalMime from 'postal-mime';
import { countWords } from '#content/prose/prose.ts';
import { refused } from '#contract/text/refused.ts';
import {
  inWords,
  leastWords,
  openingOf,
  printable,
  saveAsPage,
  saveWhenLoaded,
  textLimitBytes,
  type Reading,
  type SavedFile,
} from '#contract/text/saved-report.ts';
import { evidentUnicode } from '#domain/file/unicode.ts';
import { decodePage } from './decode-page.ts';
import { foreignFile, foreignText } from './foreign-file.ts';
import { htmlText, markdownText, type PageText, plainText } from './page-text.ts';
import { syntaxOf } from './syntax.ts';

const readers = { html: htmlText, markdown: markdownText, plain: plainText };

/** The messages are for the operator. */
export async function readPublication({ name, bytes }: SavedFile): Promise<Reading> {
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (file.length === 0) return refused('The file is empty.');
  const notText = foreignFile(file);
  if (notText !== null) return refused(notText);
  const source = printable(decodePage(file)).trim();
  const notProse = foreignText(source);
  if (notProse !== null) return refused(notProse);
  const syntax = syntaxOf(source, name);
  if (syntax !== 'mime') return measured(readers[syntax](source));
  // Each part has its own encoding, so the parser needs the bytes, unless an editor has converted the whole file.
  return readMime(evidentUnicode(file) === null ? file : Buffer.from(source));
}

async function readMime(file: Buffer): Promise<Reading> {
  const lines = file
    .toString('latin1')
    .trimStart()
    .replaceAll(/\r{1,2}\n|\r/g, '\n');
  const message = await PostalMime.parse(Buffer.from(lines, 'latin1')).catch(() => null);
  const damaged = refused(
    `This is a single-file page (MHTML) or an email, but it holds no readable text. ${saveAsPage}`,
  );
  if (message === null) return damaged;
  const { html, text, subject, attachments } = message;
  const page = html === undefined ? plainText(text ?? '') : htmlText(html);
  const reading = measured({ ...page, title: subject || page.title });
  if (reading.kind === 'refused' && attachments.some(({ disposition }) => disposition === 'attachment'))
    return refused('This is an email with an attachment. Save the attachment and import that file.');
  return html === undefined && text === undefined ? damaged : reading;
}

function measured(page: PageText): Reading {
  // Again, because entities and quoted-printable can spell control characters.
  const text = printable(page.text);
  if (Buffer.byteLength(text) > textLimitBytes)
    return refused(
      'The file has more than 2 MB of text, which is too long for a report. Save only the report’s own page.',
    );
  const words = countWords(text);
  if (words < leastWords)
    return refused(
      `The file has ${inWords(words)} of visible text, which is too short for a report. ${saveWhenLoaded}`,
    );
  const title = openingOf(printable(page.title), 200) || null;
  const body = page.body.split('\n').filter((line) => !isNotice(line));
  return { kind: 'read', report: { title, text, words, bodyWords: countWords(body.join('\n')) } };
}

/**
 * Recognises a notice by its wording, for pages that do not mark it up as one. A very long line may hold the report,
 * too.
 */
const isNotice = (line: string): boolean =>
  line.length < 1000 &&
  /\b(?:uses?|accept(?: all)?) cookies\b|\benable JavaScript\b|\byou are (?:a )?human\b/i.test(line);
