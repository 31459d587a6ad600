/**
 * Removes from CPython's WebAssembly module what a start from an image does not need: its initial data, and thousands
 * of exports. Creating those took most of the time of a start.
 */
import { keptExports } from '../transport/instance.ts';

const section = { exports: 7, data: 11, dataCount: 12 };
const preambleBytes = 8;

export function slimModule(module: Buffer): Buffer {
  let at = preambleBytes;
  const number = (): number => {
    let value = 0;
    for (let weight = 1; ; weight *= 128) {
      const byte = module[at++]!;
      value += (byte & 127) * weight;
      if (byte < 128) return value;
    }
  };
  const exportsSection = (): Buffer => {
    const kept: Buffer[] = [];
    for (let left = number(); left > 0; left--) {
      const start = at;
      const length = number();
      const name = module.toString('utf8', at, at + length);
      at += length + 1;
      number();
      if ((keptExports as readonly string[]).includes(name)) kept.push(module.subarray(start, at));
    }
    const body = Buffer.concat([Buffer.of(kept.length), ...kept]);
    return Buffer.concat([Buffer.of(section.exports, (body.length & 127) | 128, body.length >> 7), body]);
  };
  const parts = [module.subarray(0, at)];
  while (at < module.length) {
    const start = at;
    const id = module[at++];
    const length = number();
    const end = at + length;
    if (id === section.exports) parts.push(exportsSection());
    else if (id !== section.data && id !== section.dataCount) parts.push(module.subarray(start, end));
    at = end;
  }
  return Buffer.concat(parts);
}
