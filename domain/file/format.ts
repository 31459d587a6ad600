/** Identifies files that are not text by their first bytes, because a file's name can be wrong. */
/* eslint-disable no-control-regex -- file signatures contain control characters */

/** Matched against one character per byte. */
const signatures = [
  // PDF readers allow other lines before the header.
  ['pdf', /^(?:\xef\xbb\xbf)?\s*%PDF|[\r\n]%PDF-\d\.\d\s+[%\d]/],
  ['rtf', /^(?:\xef\xbb\xbf)?\s*\{\\rtf/],
  ['webarchive', /^bplist\d\d|^<\?xml.*<key>WebMainResource</s],
  ['gzip', /^\x1f\x8b/],
  ['compressed', /^(?:BZh\d1AY|\xfd7zXZ|7z\xbc\xaf|Rar!\x1a|\x28\xb5\x2f\xfd|.{257}ustar[\0 ][0 ])/s],
  ['image', /^(?:\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP|II\*\0|MM\0\*|.{4}ftyp(?:heic|avif))/s],
] as const;

type ZipFormat = 'xlsx' | 'ods' | 'iwork' | 'docx' | 'odt' | 'zip';
type OfficeFormat = 'doc' | 'msg' | 'xls';
export type Format = (typeof signatures)[number][0] | ZipFormat | OfficeFormat;

/** Returns null if the file may be text. */
export function formatOf(file: Buffer): Format | null {
  const head = file.toString('latin1', 0, 1024);
  // A packer that was ready to split its archive leaves a mark before the first entry.
  if (/^(?:PK00|PK\x07\x08)?PK\x03\x04/.test(head)) return zipFormat(file);
  if (head.startsWith('\xd0\xcf\x11\xe0')) return officeFormat(file);
  return signatures.find(([, signature]) => signature.test(head))?.[0] ?? null;
}

/** A ZIP archive stores its entries' names uncompressed. Office accepts them in any case, and with either slash. */
function zipFormat(file: Buffer): ZipFormat {
  const text = file.toString('latin1');
  if (/word[/\\]document\./i.test(text)) return 'docx';
  if (/xl[/\\]workbook\./i.test(text)) return 'xlsx';
  if (file.includes('opendocument.spreadsheet')) return 'ods';
  if (file.includes('opendocument.text')) return 'odt';
  return file.includes('.iwa') ? 'iwork' : 'zip';
}

/** The old Office formats share a container, which names its streams in UTF-16. */
function officeFormat(file: Buffer): OfficeFormat {
  const hasStream = (name: string): boolean => file.includes(Buffer.from(name, 'utf16le'));
  if (hasStream('__substg1.0_')) return 'msg';
  return hasStream('WordDocument') ? 'doc' : 'xls';
}
