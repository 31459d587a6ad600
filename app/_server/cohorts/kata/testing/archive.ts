/** Packs folders for tests, including in ways that no library offers. */
import { crc32, deflateRawSync } from 'node:zlib';
import type { FolderFiles } from '#content/folder-files/layout.ts';

export interface Packed {
  name: string | Buffer;
  /** The name in the entry's own header, if it differs from the one in the list. */
  localName?: Buffer;
  data: string | Buffer;
  /** The size that its headers claim. */
  claims?: number;
  flags?: number;
  method?: number;
  /** A Unix mode. */
  mode?: number;
}

export const entriesOf = (files: FolderFiles, home = ''): Packed[] =>
  [...files].map(([path, data]) => ({ name: home + path, data }));

/** Little-endian numbers, each after its width in bytes. */
function fields(...pairs: [width: 2 | 4 | 8, value: number][]): Buffer {
  return Buffer.concat(
    pairs.map(([width, value]) => {
      const bytes = Buffer.alloc(width);
      bytes.writeUIntLE(value, 0, Math.min(width, 6));
      return bytes;
    }),
  );
}

const unknown = 0xffff_ffff;

/** With `streamed`, it writes as streaming packers do: in Zip64, with each file's sizes after its data. */
export function zipOf(entries: readonly Packed[], streamed = false): Buffer {
  const body: Buffer[] = [];
  const list: Buffer[] = [];
  let at = 0;
  for (const {
    name: path,
    localName = Buffer.from(path),
    data,
    claims,
    flags = 0,
    method = 8,
    mode = 0o100644,
  } of entries) {
    const name = Buffer.from(path);
    const bytes = Buffer.from(data);
    const packed = method === 8 ? deflateRawSync(bytes) : bytes;
    const crc = crc32(bytes);
    const size = claims ?? bytes.length;
    const head = fields([2, 45], [2, flags | (streamed ? 8 : 0)], [2, method], [4, 0]);
    const sizes = fields([4, crc], [4, streamed ? unknown : packed.length], [4, streamed ? unknown : size]);
    const extra = streamed ? fields([2, 1], [2, 16], [8, size], [8, packed.length]) : fields();
    const after = streamed ? fields([4, 0x08074b50], [4, crc], [8, packed.length], [8, size]) : fields();
    const local = [
      fields([4, 0x04034b50]),
      head,
      streamed ? Buffer.alloc(12) : sizes,
      fields([2, localName.length], [2, 0]),
    ];
    const place = fields([2, name.length], [2, extra.length], [2, 0], [4, 0], [4, mode * 0x10000], [4, at]);
    list.push(fields([4, 0x02014b50], [2, 0x32d]), head, sizes, place, name, extra);
    body.push(Buffer.concat([...local, localName, packed, after]));
    at += body.at(-1)!.length;
  }
  const directory = Buffer.concat(list);
  const count = entries.length;
  const end = streamed
    ? [
        fields([4, 0x06064b50], [8, 44], [4, 0], [8, 0], [8, count], [8, count], [8, directory.length], [8, at]),
        fields([4, 0x07064b50], [4, 0], [8, at + directory.length], [4, 1]),
        fields([4, 0x06054b50], [4, 0], [4, unknown], [4, unknown], [4, unknown], [2, 0]),
      ]
    : [fields([4, 0x06054b50], [4, 0], [2, count], [2, count], [4, directory.length], [4, at], [2, 0])];
  return Buffer.concat([...body, directory, ...end]);
}
