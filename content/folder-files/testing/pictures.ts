/** Small pictures of each type, and folders in memory. */
import { crc32, deflateSync } from 'node:zlib';
import type { FolderEntries } from '../layout.ts';

function pngChunk(name: string, data: Buffer): Buffer {
  const chunk = Buffer.concat([Buffer.alloc(4), Buffer.from(name), data, Buffer.alloc(4)]);
  chunk.writeUInt32BE(data.length);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}

/** It is grey, and only has the pixels for up to 100 by 100. `padding` adds that many bytes. */
export function png(width = 40, height = 30, padding = 0): Buffer {
  const header = Buffer.from('00000000000000000800000000', 'hex');
  header.writeUInt32BE(width);
  header.writeUInt32BE(height, 4);
  const row = Buffer.alloc(Math.min(width, 100) + 1, 128).fill(0, 0, 1);
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    pngChunk('IHDR', header),
    pngChunk('IDAT', deflateSync(Buffer.concat(Array<Buffer>(Math.min(height, 100)).fill(row)))),
    pngChunk('paDd', Buffer.alloc(padding)),
    pngChunk('IEND', Buffer.alloc(0)),
  ]);
}

export const svg = (attributes = 'width="40" height="30"', content = '', prologue = ''): Buffer =>
  Buffer.from(`${prologue}<svg xmlns="http://www.w3.org/2000/svg" ${attributes}>${content}</svg>`);

export type Contents = Iterable<readonly [path: string, content: Buffer | string]>;

export const inMemory = (contents: Contents): FolderEntries =>
  new Map([...contents].map(([path, content]) => [path, { bytes: Buffer.byteLength(content), read: () => content }]));
