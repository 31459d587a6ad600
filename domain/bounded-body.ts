/** Reads an upload or a provider's answer, whose length the server cannot check in advance if it arrives in chunks. */

/** The body, or null as soon as it is longer than `limitBytes`. */
export async function boundedBytes({ body }: Request | Response, limitBytes: number): Promise<Uint8Array | null> {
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
