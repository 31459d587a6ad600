/**
 * Decodes a file's bytes. It uses iconv-lite because TextDecoder reads windows-1252 as Latin 1 in some versions of
 * Node.
 */
import iconv from 'iconv-lite';
import { evidentUnicode } from '../../../../records/file/unicode.ts';
import type { LegacyEncoding } from '../row.ts';

export interface Decoded {
  text: string;
  /** The encoding that was chosen or assumed, if the bytes do not reveal it. */
  guessed: LegacyEncoding | null;
}

/** `chosen` applies only to a file that is not Unicode. Strips byte-order marks. */
export function decode(bytes: Uint8Array, chosen: LegacyEncoding = 'windows-1252'): Decoded {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const unicode = evidentUnicode(buffer) ?? (isUtf8(buffer) ? 'utf-8' : null);
  return { text: iconv.decode(buffer, unicode ?? chosen), guessed: unicode === null ? chosen : null };
}

/** A stray byte among valid letters still counts as UTF-8. That letter becomes U+FFFD, and its row is flagged. */
function isUtf8(buffer: Buffer): boolean {
  const letters = buffer.toString('utf-8').match(/[^\0-\x7f]/g) ?? [];
  return letters.filter((letter) => letter === '\ufffd').length <= letters.length / 10;
}
