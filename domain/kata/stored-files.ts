/** A kata's folder in one column. As bytes, because PostgreSQL's text and JSON refuse U+0000. */
import { z } from 'zod';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { decodeText, encodeText } from '#contract/text/codec.ts';

const entriesSchema = z.array(z.tuple([z.string(), z.string()]));

/** Equal folders give equal bytes. */
export const encodeFiles = (files: FolderFiles): Uint8Array<ArrayBuffer> =>
  encodeText(JSON.stringify([...files].sort(([one], [other]) => (one < other ? -1 : 1))));

export const decodeFiles = (bytes: Uint8Array): FolderFiles =>
  new Map(entriesSchema.parse(JSON.parse(decodeText(bytes))));
