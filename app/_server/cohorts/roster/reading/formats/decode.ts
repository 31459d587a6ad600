/**
 * Decodes a file's bytes. It uses iconv-lite because TextDecoder reads windows-1252 as Latin 1 in some versions of
 * Node.
 */
import iconv from 'iconv-lite';
import type { LegacyEncoding } from '#contract/roster/row.ts';
import { evidentUnicode } from '#domain/file/unicode.ts';

export interface Decoded {
  text: string;
  /** The encoding that was chosen or assumed, if the bytes do not reveal it. */
  guessed: LegacyEncoding | null;
}

/** `chosen` applies only to a file that is not Unicode. Strips byte-order marks. */
export function decode(bytes: Uint8Array, chosen?: LegacyEncoding): Decoded {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const unicode = evidentUnicode(buffer) ?? (isUtf8(buffer) ? 'utf-8' : null);
  const known = unicode ?? (chosen === undefined ? declaredIn(buffer) : null);
  const guess = chosen ?? 'windows-1252';
  return { text: iconv.decode(buffer, known ?? guess), guessed: known === null ? guess : null };
}

/** The encoding that a web page names. Unicode was ruled out, and pages that say Latin 1 mean windows-1252. */
function declaredIn(buffer: Buffer): string | null {
  const [, name = ''] = /<meta[^<>]+charset=["']?([\w-]+)/i.exec(buffer.toString('latin1', 0, 4096)) ?? [];
  return !/^(utf|ucs|unicode|us-ascii|latin1|iso-8859-1$)/i.test(name) && iconv.encodingExists(name) ? name : null;
}

/** A stray byte among valid letters still counts as UTF-8. That letter becomes U+FFFD, and its row is flagged. */
function isUtf8(buffer: Buffer): boolean {
  const letters = buffer.toString('utf-8').match(/[^\0-\x7f]/g) ?? [];
  return letters.filter((letter) => letter === '\ufffd').length <= letters.length / 10;
}
