/** Reads a request's body without trusting its declared length. */
import { decodeText } from '../../contract/text/codec.ts';

/** Returns the body as text, or null as soon as it exceeds `limitBytes`. Invalid UTF-8 becomes U+FFFD. */
export async function boundedBody(request: Request, limitBytes: number): Promise<string | null> {
  const bytes = await boundedBytes(request, limitBytes);
  return bytes && decodeText(bytes);
}

/** The body, or null as soon as it is longer than `limitBytes`. */
export async function boundedBytes({ body }: Request, limitBytes: number): Promise<Uint8Array | null> {
  if (body === null) return new Uint8Array();
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.byteLength;
    if (bytes > limitBytes) return null;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
