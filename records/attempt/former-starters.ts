/**
 * Starters and from-memory signatures that earlier versions shipped. An attempt that began before an upgrade may still
 * hold one as its draft, and must not submit it as the learner's work.
 */
import { createHash } from 'node:crypto';

/**
 * The first 16 digits of each file's SHA-256. When you change a starter, add what `sha256sum` printed for it before.
 */
const fingerprints = new Set([
  // logical-clocks
  '41f0ec2d6d703584',
  '405ab0ea0c0958e3',
  'cc875acf7ad90805',
  'd47546428ee9405f',
  '805bbb71c309b601',
  // raft-election
  '8ff9271730b8f3c3',
  '622c0fe309c2dc8c',
  // idempotent-payments
  'b7adf9fd657c0a87',
  '5bbc37a1ca22580c',
  '01f6e0b573e2cfb0',
  'f84c4416a56de0d5',
  '58f31b0e017699f9',
  '7dcc82a07db1a317',
]);

/** True only for an exact match: any edit makes the source the learner's own. */
export const isFormerStarter = (source: string): boolean =>
  fingerprints.has(createHash('sha256').update(source).digest('hex').slice(0, 16));
