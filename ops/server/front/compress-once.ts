/** Compresses static files off the main thread, and keeps the results on disk for the next start. */
import { randomUUID } from 'node:crypto';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';

export type Compression = 'br' | 'gzip';

/** The first visitor waits for it. Quality 10 saves another 7 %, but takes sixteen times as long. */
const brotliQuality = 7;

const compressors: Record<Compression, (plain: Buffer) => Promise<Buffer>> = {
  br: (plain) =>
    promisify(brotliCompress)(plain, {
      params: { [constants.BROTLI_PARAM_QUALITY]: brotliQuality, [constants.BROTLI_PARAM_SIZE_HINT]: plain.length },
    }),
  gzip: (plain) => promisify(gzip)(plain),
};

/**
 * Files take turns, because Node has four threads for such work, and signing in needs them too. The editor's large files
 * take seconds, so they have a line of their own and hold up no page.
 */
const previous: Record<'small' | 'large', Promise<unknown>> = { small: Promise.resolve(), large: Promise.resolve() };
const smallBytesMax = 2 ** 20;

/** `copy` is where the result is kept if the folder is writable. Its name must follow from the content. */
export async function compressOnce(plain: Buffer, compression: Compression, copy: string): Promise<Buffer> {
  const kept = await readFile(copy).catch(() => null);
  if (kept !== null) return kept;
  const line = plain.length <= smallBytesMax ? 'small' : 'large';
  const turn = previous[line].then(() => compressors[compression](plain));
  previous[line] = turn.catch(() => {});
  const compressed = await turn;
  await keep(compressed, copy);
  return compressed;
}

/** Browsers keep these files for a year, so neither a crash nor a second site may leave half of one. */
async function keep(bytes: Buffer, path: string): Promise<void> {
  const unfinished = `${path}.${randomUUID()}`;
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(unfinished, bytes, { flush: true });
    await rename(unfinished, path);
  } catch {
    // The build is read-only, as in a container, or its disk is full. The next start compresses again.
    await rm(unfinished, { force: true }).catch(() => {});
  }
}
