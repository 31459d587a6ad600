/**
 * Compresses what a page process answers. Next writes a page in up to thirty pieces, and its own compression would
 * send each one to another thread and then to the client.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline, type Transform } from 'node:stream';
import { constants, createGzip, createZstdCompress, gzipSync, zstdCompressSync } from 'node:zlib';
import { chooseEncoding, compressedBytesMin } from './choose-encoding.ts';

/** A compressor would hold a stream's events back. */
const textual = /^(?:text\/(?!event-stream)|application\/(?:json|javascript))/;

/** Nearly every page fits, and a long download still streams. */
const wholeBytesMax = 256 * 1024;

/** A page is compressed for every request, so speed matters more than its last few bytes. */
const quickGzip = { level: 2, chunkSize: 32 * 1024 };
const quickZstd = { params: { [constants.ZSTD_c_compressionLevel]: 1 }, chunkSize: 32 * 1024 };

interface Compressor {
  whole(plain: Buffer): Buffer;
  stream(): Transform;
}

/** Zstandard takes half the time for the same size, but browsers do not accept it on plain HTTP. */
const compressors: Record<'zstd' | 'gzip', Compressor> = {
  zstd: { whole: (plain) => zstdCompressSync(plain, quickZstd), stream: () => createZstdCompress(quickZstd) },
  gzip: { whole: (plain) => gzipSync(plain, quickGzip), stream: () => createGzip(quickGzip) },
};

/** Sends the answer's status and body. `response` already has its headers. */
export function sendCompressed(answer: IncomingMessage, response: ServerResponse): void {
  const { 'content-type': type = '', 'content-length': length = Infinity, 'content-encoding': coding } = answer.headers;
  const varies = textual.test(type) && Number(length) >= compressedBytesMin && !coding && answer.statusCode !== 206;
  const encoding = varies ? chooseEncoding(response.req.headers['accept-encoding'], ['zstd', 'gzip']) : null;
  if (varies) response.appendHeader('Vary', 'Accept-Encoding');
  if (encoding) response.setHeader('Content-Encoding', encoding).removeHeader('Content-Length');
  response.statusCode = answer.statusCode!;
  // A page that breaks off must not look complete.
  answer.once('error', () => response.destroy());
  if (encoding) gather(answer, response, compressors[encoding]);
  else answer.pipe(response.writeHead(response.statusCode));
}

/** A page takes about a millisecond to compress, which is less than a stream and another thread would cost. */
function gather(answer: IncomingMessage, response: ServerResponse, compressor: Compressor): void {
  const pieces: Buffer[] = [];
  let bytes = 0;
  const sendWhole = (): void => void response.end(compressor.whole(Buffer.concat(pieces)));
  const keep = (piece: Buffer): void => {
    pieces.push(piece);
    bytes += piece.length;
    if (bytes < wholeBytesMax) return;
    answer.off('data', keep).off('end', sendWhole);
    const stream = compressor.stream();
    stream.write(Buffer.concat(pieces));
    pipeline(answer, stream, response, () => {});
  };
  answer.on('data', keep).once('end', sendWhole);
}
