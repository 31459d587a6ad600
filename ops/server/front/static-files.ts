/** Serves the build's static files and the public folder from memory. */
import { hash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join, relative } from 'node:path';
import { chooseEncoding } from './choose-encoding.ts';
import { type Compression, compressOnce } from './compress-once.ts';

/** Next serves any other kind of file. */
const types: Record<string, string> = {
  '.css': 'text/css; charset=UTF-8',
  '.html': 'text/html; charset=UTF-8',
  '.ico': 'image/x-icon',
  '.java': 'text/x-java-source; charset=UTF-8',
  '.js': 'application/javascript; charset=UTF-8',
  '.json': 'application/json; charset=UTF-8',
  '.mjs': 'application/javascript; charset=UTF-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.ttf': 'font/ttf',
  '.txt': 'text/plain; charset=UTF-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};
const compressedAlready = ['.png', '.woff2'];

interface Content {
  bytes: Buffer;
  etag: string;
}

export interface Folders {
  /** Next's `distDir`. A new build empties it, and so removes the compressed copies too. */
  build: string;
  public: string;
}

/** Resolves to false if it has left the request to Next. `path` is percent-decoded. */
export type ServeFile = (path: string, request: IncomingMessage, response: ServerResponse) => Promise<boolean>;

/** `memoryBytesMax` is about twice a build in all three encodings. */
export function staticFiles(folders: Folders, memoryBytesMax = 48 * 2 ** 20): ServeFile {
  // A request only ever chooses from this list, so no path can lead elsewhere.
  const files = new Map([
    // Their names stay when an upgrade changes them.
    ...list(folders.public, '', 'public, max-age=86400'),
    ...list(join(folders.build, 'static'), '/_next/static', 'public, max-age=31536000, immutable'),
  ]);
  const remembered = remember(memoryBytesMax);

  async function load(file: string, compression: Compression | null): Promise<Content> {
    const plain = await readFile(file);
    const name = `${hash('sha256', plain, 'hex').slice(0, 32)}.${compression ?? 'plain'}`;
    const bytes = compression ? await compressOnce(plain, compression, join(folders.build, 'compressed', name)) : plain;
    return { bytes, etag: `"${name}"` };
  }

  return async (path, { method, headers }, response) => {
    const found = files.get(path);
    if (found === undefined) return false;
    if (method !== 'GET' && method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD', 'Content-Length': 0 }).end();
      return true;
    }
    const { file, caching } = found;
    const varies = !compressedAlready.includes(extname(file));
    const compression = varies ? chooseEncoding(headers['accept-encoding'], ['br', 'gzip']) : null;
    const content = await remembered(`${compression} ${file}`, () => load(file, compression));
    if (content === null) return false;
    const always = { 'Cache-Control': caching, ETag: content.etag, ...(varies && { Vary: 'Accept-Encoding' }) };
    if (headers['if-none-match']?.includes(content.etag)) response.writeHead(304, always).end();
    else {
      const about = { 'Content-Type': types[extname(file)], 'Content-Length': content.bytes.length };
      response.writeHead(200, { ...always, ...about, ...(compression && { 'Content-Encoding': compression }) });
      response.end(content.bytes);
    }
    return true;
  };
}

function list(folder: string, address: string, caching: string): [string, { file: string; caching: string }][] {
  return (existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [])
    .filter((entry) => entry.isFile() && extname(entry.name) in types)
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((file) => [`${address}/${relative(folder, file)}`, { file, caching }]);
}

/** Concurrent requests share one load. A failed one gives null, and is forgotten, as are the oldest past `bytesMax`. */
function remember(bytesMax: number): (key: string, load: () => Promise<Content>) => Promise<Content | null> {
  const loads = new Map<string, Promise<Content | null>>();
  const sizes = new Map<string, number>();
  let total = 0;
  const count = (key: string, content: Content): Content => {
    sizes.set(key, content.bytes.length);
    total += content.bytes.length;
    for (const [oldest, size] of sizes) {
      if (total <= bytesMax) break;
      total -= size;
      sizes.delete(oldest);
      loads.delete(oldest);
    }
    return content;
  };
  const forget = (key: string): null => {
    loads.delete(key);
    return null;
  };
  return (key, load) => {
    if (!loads.has(key))
      loads.set(
        key,
        load().then(
          (content) => count(key, content),
          () => forget(key),
        ),
      );
    return loads.get(key)!;
  };
}
