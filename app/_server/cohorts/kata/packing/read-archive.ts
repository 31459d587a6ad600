/** Reads a kata's folder from a ZIP file, in memory. It unpacks a file only when asked, and trusts no header. */
import { isUtf8 } from 'node:buffer';
import { crc32, inflateRawSync } from 'node:zlib';
import { fromBufferPromise, getFileNameLowLevel, type Entry, type ZipFile } from 'yauzl';
import { type FolderEntries, FolderError } from '#content/folder-files/layout.ts';
import { fileBytesMax } from '#contract/folder/files.ts';
import { shortPath } from '#contract/folder/pick-files.ts';
import { archiveEntriesMax } from '#contract/folder/upload.ts';
import { grouped } from '#contract/text/counted.ts';
import { pickedEntries } from './picked-entries.ts';

const damaged = 'This ZIP file is damaged or incomplete. Pack the folder again.';
const encrypted = 'This ZIP file has a password. Pack the folder again without one.';

/** By a mark in their first bytes. */
const otherFormats: [format: string, offset: number, mark: string][] = [
  ['.tar.gz', 0, '\x1f\x8b'],
  ['.tar.bz2', 0, 'BZh'],
  ['.tar.xz', 0, '\xfd7zXZ'],
  ['.7z', 0, '7z\xbc\xaf'],
  ['.rar', 0, 'Rar!'],
  ['.tar', 257, 'ustar'],
];

const hasMark = (archive: Buffer, offset: number, mark: string): boolean =>
  archive.toString('latin1', offset, offset + mark.length) === mark;

/** The caller limits the archive's own size. Throws a `FolderError`. */
export async function readArchive(archive: Buffer): Promise<FolderEntries> {
  if (!hasMark(archive, 0, 'PK')) {
    const [format] = otherFormats.find(([, offset, mark]) => hasMark(archive, offset, mark)) ?? [];
    const what = format ? `a ${format} file` : 'not a ZIP file';
    throw new FolderError(`This is ${what}. Pack the folder as a ZIP file, or upload the folder itself.`);
  }
  try {
    // With its own decoding, yauzl refuses names such as ../kata/kata.json, which harm nobody here.
    const zip = await fromBufferPromise(withoutPadding(archive), { decodeStrings: false });
    const entries = await listEntries(zip, archive);
    const listed = entries.map((entry) => ({ entry, path: nameOf(entry), bytes: entry.uncompressedSize }));
    return pickedEntries(listed, ({ entry }, path) => unpack(archive, entry, shortPath(path)));
  } catch (error) {
    if (error instanceof FolderError) throw error;
    // All of this works on bytes in memory, so any other error is the archive's.
    throw new FolderError(/encryption/.test((error as Error).message) ? encrypted : damaged);
  }
}

const endRecordBytes = 22;

/** yauzl refuses any byte behind the archive's end record and comment, but bsdtar fills its last block with zeros. */
function withoutPadding(archive: Buffer): Buffer {
  const at = archive.lastIndexOf('PK\x05\x06', -endRecordBytes, 'latin1');
  return at < 0 ? archive : archive.subarray(0, at + endRecordBytes + archive.readUInt16LE(at + 20));
}

const localHeaderBytes = 30;

/** No checksum covers the list. A damaged name or count would silently drop a file, so this checks both. */
async function listEntries(zip: ZipFile, archive: Buffer): Promise<Entry[]> {
  if (zip.entryCount > archiveEntriesMax)
    throw new FolderError(
      `This ZIP file has more than ${grouped(archiveEntriesMax)} entries. Leave out .git and node_modules, or upload the folder instead.`,
    );
  const entries: Entry[] = [];
  for await (const entry of zip.eachEntry()) entries.push(entry);
  const namesAgree = entries.every(({ relativeOffsetOfLocalHeader: at, fileNameRaw: name }) => {
    const start = at + localHeaderBytes;
    return isSameName(name, archive.subarray(start, start + archive.readUInt16LE(at + 26)));
  });
  const hasMore = hasMark(archive, Number(zip.readEntryCursor), 'PK\x01\x02');
  if (!namesAgree || hasMore) throw new FolderError(damaged);
  return entries;
}

/** Packers on Windows may write an entry's name with other slashes than in the list, or in another code page. */
function isSameName(listed: Buffer, local: Buffer): boolean {
  const readings = (name: Buffer): string[] =>
    [getFileNameLowLevel(0, name, [], true), name.toString(isUtf8(name) ? 'utf8' : 'latin1')].map((text) =>
      text.replaceAll('\\', '/'),
    );
  return listed.equals(local) || readings(listed).some((text) => readings(local).includes(text));
}

/** macOS writes UTF-8 without saying so. */
const nameOf = ({ fileNameRaw: name, generalPurposeBitFlag, extraFields }: Entry): string =>
  isUtf8(name) ? name.toString() : getFileNameLowLevel(generalPurposeBitFlag, name, extraFields, false);

/** The upper half of the attributes is a Unix mode. */
const isLink = ({ externalFileAttributes }: Entry): boolean => externalFileAttributes >>> 28 === 0xa;

function unpack(archive: Buffer, entry: Entry, path: string): Buffer {
  if (entry.isEncrypted()) throw new FolderError(encrypted);
  if (isLink(entry)) throw new FolderError(`${path} is a link. Replace it with a copy.`);
  if (!entry.canDecodeFileData())
    throw new FolderError(`${path} is compressed in an unusual way. Pack the folder again, with the method Deflate.`);
  // Deflate never doubles a file, and empty blocks would cost time without adding to the output.
  if (entry.compressedSize > 2 * Math.max(entry.uncompressedSize, fileBytesMax)) throw new FolderError(damaged);
  const bytes = inflated(archive, entry);
  if (bytes?.length !== entry.uncompressedSize || crc32(bytes) !== entry.crc32) throw new FolderError(damaged);
  return bytes;
}

/** Undefined if the data is damaged, or longer than its entry claims. */
function inflated(archive: Buffer, entry: Entry): Buffer | undefined {
  const at = entry.relativeOffsetOfLocalHeader;
  if (!hasMark(archive, at, 'PK\x03\x04')) return undefined;
  try {
    // The header ends with the lengths of the name and the extra field, which come before the data.
    const start = at + localHeaderBytes + archive.readUInt16LE(at + 26) + archive.readUInt16LE(at + 28);
    const packed = archive.subarray(start, start + entry.compressedSize);
    if (entry.compressionMethod === 0) return packed;
    return inflateRawSync(packed, { maxOutputLength: entry.uncompressedSize + 1 });
  } catch {
    return undefined;
  }
}
