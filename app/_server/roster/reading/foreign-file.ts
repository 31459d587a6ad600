/** Files that people take for a CSV, by what they are, with the way to one. */

const copyInstead = 'Or copy the columns and paste them here.';
const save = (program: string, what: string, how: string) => `This is ${what}. In ${program}, ${how}. ${copyInstead}`;

const messages = {
  xlsx: save('Excel', 'an Excel workbook', 'choose File > Save As > CSV UTF-8, then import that file'),
  xls: save('Excel', 'an old Excel workbook', 'choose File > Save As > CSV, then import that file'),
  ods: save('LibreOffice', 'an OpenDocument spreadsheet', 'choose File > Save As > Text CSV, then import that file'),
  numbers: save('Numbers', 'a Numbers spreadsheet', 'choose File > Export To > CSV, then import that file'),
  document: `This is a text document. Copy the names and email addresses and paste them here.`,
  pdf: `This is a PDF. Copy the names and email addresses and paste them here, or ask for the list as CSV.`,
  page: `This is a web page, even if its name ends in .xls. Open it in a spreadsheet app, save it as CSV, and import that file. ${copyInstead}`,
  archive: 'This is a ZIP archive. Unzip it and import the CSV file inside.',
  other: `This isn’t a text file. Save the roster as CSV and import that file.`,
};

/** Null where it may be text. */
export function foreignFile(bytes: Uint8Array): string | null {
  // Every byte as a character of its own: marks of formats are ASCII.
  const raw = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
  if (raw.startsWith('PK\u0003\u0004')) return messages[archiveKind(raw)];
  if (raw.startsWith('\u00d0\u00cf\u0011\u00e0')) return messages.xls;
  if (raw.startsWith('%PDF')) return messages.pdf;
  if (raw.startsWith('{\\rtf')) return messages.document;
  return /^\W{0,3}\s*<(!doctype html|html|table|\?xml)/i.test(raw.slice(0, 200)) ? messages.page : null;
}

/** By the names of what is in it. */
function archiveKind(raw: string): keyof typeof messages {
  if (raw.includes('xl/workbook.')) return 'xlsx';
  if (raw.includes('opendocument.spreadsheet')) return 'ods';
  if (raw.includes('.iwa')) return 'numbers';
  return raw.includes('word/document.') || raw.includes('opendocument.text') ? 'document' : 'archive';
}

/** What is left in a text that was none. */
export const notText = (text: string): string | null =>
  // eslint-disable-next-line no-control-regex -- these are what is looked for
  /[\u0000-\u0008\u000e-\u001a]/.test(text) ? messages.other : null;
