/** Names the files that people bring in place of a saved page, and says how to get one. */
import { saveAsPage } from '#contract/text/saved-report.ts';
import { type Format, formatOf } from '#domain/file/format.ts';
import { evidentUnicode } from '#domain/file/unicode.ts';

const saveAsText = 'Save it as plain text (.txt) and import that file.';
const unpack = 'Unpack it and import the page inside.';

const messages: Record<Format, string> = {
  pdf: `This is a PDF. ${saveAsPage}`,
  rtf: `This is a rich text (RTF) document. ${saveAsText} In TextEdit, choose Format > Make Plain Text first.`,
  webarchive:
    'This is a Safari web archive. In Safari, choose File > Save As with the format Page Source, and import that file.',
  doc: `This is a Word document. ${saveAsText}`,
  docx: `This is a Word document. ${saveAsText}`,
  odt: `This is an OpenDocument text. ${saveAsText}`,
  iwork: `This is a Pages, Numbers or Keynote document. ${saveAsPage}`,
  msg: `This is an Outlook message. ${saveAsText}`,
  xls: `This is an old Word, Excel or PowerPoint file. ${saveAsPage}`,
  xlsx: `This is an Excel workbook. ${saveAsPage}`,
  ods: `This is an OpenDocument spreadsheet. ${saveAsPage}`,
  zip: `This is a ZIP archive. ${unpack}`,
  gzip: `This is a gzip archive. ${unpack}`,
  compressed: `This is an archive. ${unpack}`,
  image: `This is an image. ${saveAsPage}`,
};

/** Returns null if the file may be text. */
export function foreignFile(file: Buffer): string | null {
  const format = formatOf(file);
  if (format !== null) return messages[format];
  return evidentUnicode(file) === null && isBinary(file) ? `This isn’t a text file. ${saveAsPage}` : null;
}

/** A tenth of random bytes are control characters, whereas a text has a stray one at most. */
function isBinary(file: Buffer): boolean {
  const head = file.subarray(0, 4096);
  return head.filter((byte) => byte < 9 || (byte > 13 && byte < 32)).length > head.length / 50;
}

/** Names text that was written for programs. Returns null for any other. */
export function foreignText(source: string): string | null {
  if (/^(?:\[\s*)?\{\s*"[^"\n]*"\s*:/.test(source)) return `This is JSON data. ${saveAsPage}`;
  if (source.startsWith('WARC/1.')) return `This is a WARC web archive. ${saveAsPage}`;
  if (source.startsWith('%!PS')) return `This is a PostScript file. ${saveAsPage}`;
  if (/^\[(?:InternetShortcut|Desktop Entry)\]|^<!DOCTYPE plist/m.test(source.slice(0, 200)))
    return `This is a shortcut, which holds only the page’s address. ${saveAsPage}`;
  return null;
}
