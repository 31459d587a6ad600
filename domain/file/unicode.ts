/** Recognises the Unicode encodings that a file's bytes show beyond doubt. */

/** UTF-32 comes first, because its little-endian mark begins with UTF-16's. */
const marks = [
  ['utf-32le', 'fffe0000'],
  ['utf-32be', '0000feff'],
  ['utf-16le', 'fffe'],
  ['utf-16be', 'feff'],
  ['utf-8', 'efbbbf'],
] as const;

type Unicode = (typeof marks)[number][0];

/**
 * The encoding by its byte order mark, or UTF-16 by its zeros. Ask this before trying UTF-8, in which zeros are valid.
 */
export function evidentUnicode(buffer: Buffer): Unicode | null {
  const head = buffer.toString('hex', 0, 4);
  return marks.find(([, mark]) => head.startsWith(mark))?.[0] ?? utf16WithoutMark(buffer);
}

/** In Latin text, every second byte is zero. */
function utf16WithoutMark(buffer: Buffer): Unicode | null {
  const pairs = Math.min(buffer.length, 4096) >> 1;
  let first = 0;
  let second = 0;
  for (let pair = 0; pair < pairs; pair++) {
    if (buffer[2 * pair] === 0) first++;
    if (buffer[2 * pair + 1] === 0) second++;
  }
  const many = pairs * 0.3;
  const few = pairs * 0.02;
  if (second > many && first <= few) return 'utf-16le';
  return first > many && second <= few ? 'utf-16be' : null;
}
