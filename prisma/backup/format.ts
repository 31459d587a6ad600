/**
 * A backup is gzipped text, so that `zcat` can read it when nothing else is left:
 *
 *     Quorum Dojo backup, format 1
 *     the manifest, as one line of JSON
 *     for each table of the manifest, its rows as COPY prints them, and then the line \.
 *
 * The seal follows. It is a second, empty gzip member whose comment is the SHA-256 of every byte before it.
 * Unpacking drops the seal, so the manifest has a checksum of the text as well.
 */
import { createHash, type Hash } from 'node:crypto';
import { z } from 'zod';
import { queueSchema } from '../queue/schema.ts';

export const formatPrefix = 'Quorum Dojo backup, format ';
export const format = 1;

/** COPY doubles every backslash in the data, so no row looks like this. */
export const endOfTable = Buffer.from('\\.\n');

const tableSchema = z.object({
  schema: z.enum(['public', queueSchema]),
  name: z.string(),
  columns: z.array(z.string()),
});
export type Table = z.infer<typeof tableSchema>;

export const manifestSchema = z.object({
  madeAt: z.iso.datetime(),
  postgres: z.string(),
  migrations: z.array(z.string()),
  queue: z.int().nullable(),
  /** Only for a built-in installation. An operator who sets AUTH_SECRET keeps it with their settings. */
  authSecret: z.string().nullable(),
  tables: z.array(tableSchema),
  /** The sequences in `public` that have been used, with their last value. */
  sequences: z.array(z.object({ name: z.string(), value: z.string() })),
  /** Of the whole text without this field, which comes last. The release 418128f neither writes nor reads it. */
  sha256: z.string().optional(),
});
export type Manifest = z.infer<typeof manifestSchema>;

export const headOf = (manifest: Manifest): string => `${formatPrefix}${format}\n${JSON.stringify(manifest)}\n`;

/** Begins the manifest's checksum with a backup's first two lines. The caller adds the tables. */
export const beginChecksum = (head: string): Hash =>
  createHash('sha256').update(head.replace(/,"sha256":"\w+"\}\n$/, '}\n'));

/** RFC 1952: a header with the comment flag, the comment, an empty final block, and a checksum and length of zero. */
export const sealOf = (sha256: string): Buffer =>
  Buffer.concat([
    Buffer.from('1f8b08100000000000ff', 'hex'),
    Buffer.from(`sha256:${sha256}\0`),
    Buffer.from('03000000000000000000', 'hex'),
  ]);

export const sealBytes = sealOf('0'.repeat(64)).length;

export const quoted = (identifier: string): string => `"${identifier.replaceAll('"', '""')}"`;
export const qualified = ({ schema, name }: Pick<Table, 'schema' | 'name'>): string => `${schema}.${quoted(name)}`;
export const columnList = ({ columns }: Table): string => columns.map(quoted).join(', ');

/** Makes COPY fail rather than skip rows, and lifts the time limits that an operator may have set for the site. */
export const copySettings = `
  set local row_security = off; set local statement_timeout = 0; set local idle_in_transaction_session_timeout = 0`;
