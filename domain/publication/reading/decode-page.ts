/** Decodes a saved page. A browser offers no choice of encoding when it saves one, so every encoding must do. */
import { isUtf8 } from 'node:buffer';
import iconv from 'iconv-lite';
import { evidentUnicode } from '#domain/file/unicode.ts';

/**
 * Tries the byte order mark, UTF-8, the declared encoding, then windows-1252. Unlike a browser, it prefers evident
 * UTF-8 to the declaration, because editors convert a file and leave its `<meta>` alone.
 */
export function decodePage(file: Buffer): string {
  const evident = evidentUnicode(file);
  if (evident !== null && evident !== 'utf-8') return iconv.decode(file, evident);
  if (isUtf8(file)) return iconv.decode(file, 'utf-8');
  const raw = file.toString('latin1');
  const encoding = evident ?? (isMostlyUtf8(raw) ? 'utf-8' : declaredIn(raw)) ?? 'windows-1252';
  // A declaration that can be read as ASCII is not in UTF-16: browsers take it to mean UTF-8.
  if (encoding.startsWith('utf-')) return withStrayBytes(raw);
  // Some versions of Node's TextDecoder read windows-1252 as Latin 1.
  return iconv.encodingExists(encoding) ? iconv.decode(file, encoding) : new TextDecoder(encoding).decode(file);
}

/** One UTF-8 sequence, or else one stray byte. */
const beyondAscii = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;

function isMostlyUtf8(raw: string): boolean {
  let lead = 0;
  for (const [bytes] of raw.matchAll(beyondAscii)) lead += bytes.length > 1 ? 1 : -1;
  return lead >= 0;
}

/** A stray byte in UTF-8 is usually a © or an apostrophe from an older template. */
const withStrayBytes = (raw: string): string =>
  raw.replaceAll(beyondAscii, (bytes) =>
    iconv.decode(Buffer.from(bytes, 'latin1'), bytes.length > 1 ? 'utf-8' : 'windows-1252'),
  );

/** Matches comments only to skip them. */
const declarations = /<!--.*?(?:-->|$)|<(?:meta\s[^<>]*?charset|\?xml\s[^<>]*?encoding)\s*=\s*["']?\s*([\w:.-]+)/gis;

function declaredIn(raw: string): string | null {
  for (const [, label] of raw.matchAll(declarations)) {
    try {
      // TextDecoder knows the labels as browsers do: "iso-8859-1" means windows-1252.
      if (label !== undefined) return new TextDecoder(label).encoding;
    } catch {
      // Browsers skip an unknown label, too.
    }
  }
  return null;
}
