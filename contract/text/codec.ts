/**
 * Text as UTF-8 bytes. We store learners' text as bytes because PostgreSQL's text type refuses U+0000. A lone surrogate
 * becomes U+FFFD.
 */
const encoder = new TextEncoder();
/** Keeps a byte order mark: it is part of what the learner wrote, and of the hash that seeds the verdict. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export const encodeText = (text: string): Uint8Array<ArrayBuffer> => encoder.encode(text);
export const decodeText = (bytes: Uint8Array): string => decoder.decode(bytes);

/** The size that limits apply to. */
export const byteLength = (text: string): number => encodeText(text).byteLength;
