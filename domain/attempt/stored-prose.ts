/** A draft's prose as it is stored: JSON in UTF-8. */
import { proseSchema, type Prose } from '#contract/attempt/draft.ts';
import { decodeText, encodeText } from '#contract/text/codec.ts';

/** JSON escapes U+0000 and lone surrogates, so both survive. */
export const encodeProse = (prose: Prose): Uint8Array<ArrayBuffer> => encodeText(JSON.stringify(prose));

/** Also returns null for bytes that `encodeProse` did not write. */
export function decodeProse(bytes: Uint8Array | null): Prose | null {
  if (bytes === null) return null;
  try {
    return proseSchema.safeParse(JSON.parse(decodeText(bytes))).data ?? null;
  } catch {
    return null;
  }
}

/** Null equals only null, not an empty array. */
export const sameBytes = (left: Uint8Array | null, right: Uint8Array | null): boolean =>
  left === null || right === null ? left === right : Buffer.compare(left, right) === 0;
