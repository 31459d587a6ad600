/**
 * Compresses what a page process answers. Next writes a page in up to thirty pieces, and its own compression would
 * send each one to another thread and then to the client.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline, Transform } from 'node:stream';
import { createGzip } from 'node:zlib';
import { chooseEncoding, compressedBytesMin } from './choose-encoding.ts';

/** A compressor would hold a stream's events back. */
const textual = /^(?:text\/(?!event-stream)|application\/(?:json|javascript))/;

/** Nearly every page fits, and a long download still streams. */
const pieceBytes = 256 * 1024;

/** A page is compressed for every request, so speed matters more than its last few bytes. */
const quickly = { level: 3, chunkSize: 32 * 1024 };

/** Sends the answer's status and body. `response` already has its headers. */
export function sendCompressed(answer: IncomingMessage, response: ServerResponse): void {
  const { 'content-type': type = '', 'content-length': length = Infinity, 'content-encoding': coding } = answer.headers;
  const varies = textual.test(type) && Number(length) >= compressedBytesMin && !coding && answer.statusCode !== 206;
  const isCompressed = varies && chooseEncoding(response.req.headers['accept-encoding'], ['gzip']) !== null;
  if (varies) response.appendHeader('Vary', 'Accept-Encoding');
  if (isCompressed) response.setHeader('Content-Encoding', 'gzip').removeHeader('Content-Length');
  response.writeHead(answer.statusCode!);
  // Either way, a page that breaks off must not look complete.
  if (isCompressed) pipeline(answer, gather(), createGzip(quickly), response, () => {});
  else answer.once('error', () => response.destroy()).pipe(response);
}

function gather(): Transform {
  const pieces: Buffer[] = [];
  let bytes = 0;
  const take = (): Buffer => {
    bytes = 0;
    return Buffer.concat(pieces.splice(0));
  };
  return new Transform({
    transform(piece: Buffer, _, done) {
      pieces.push(piece);
      bytes += piece.length;
      done(null, bytes < pieceBytes ? undefined : take());
    },
    flush: (done) => done(null, take()),
  });
}
