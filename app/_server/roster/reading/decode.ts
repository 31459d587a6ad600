/** A file's bytes as text. iconv-lite and not TextDecoder, which in some versions of Node reads windows-1252 as Latin 1. */
import iconv from 'iconv-lite';
import { evidentUnicode } from '../../../../records/file/unicode.ts';
import type { LegacyEncoding } from '../row.ts';

export interface Decoded {
  text: string;
  /** What was chosen or assumed where the bytes do not tell. */
  guessed: LegacyEncoding | null;
}

/** `chosen`: for a file that is not Unicode. Byte-order marks go. */
export function decode(bytes: Uint8Array, chosen: LegacyEncoding = 'windows-1252'): Decoded {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const unicode = evidentUnicode(buffer) ?? (isUtf8(buffer) ? 'utf-8' : null);
  return { text: iconv.decode(buffer, unicode ?? chosen), guessed: unicode === null ? chosen : null };
}

/** A stray byte among proper letters leaves it UTF-8: that letter comes out as U+FFFD, and its row is named. */
function isUtf8(buffer: Buffer): boolean {
  const letters = buffer.toString('utf-8').match(/[^\0-\x7f]/g) ?? [];
  return letters.filter((letter) => letter === '\ufffd').length <= letters.length / 10;
}
