import { counted } from '#contract/text/counted.ts';
import type { BackupSummary } from '#prisma/backup/read.ts';

const size = (bytes: number): string =>
  bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;

/** Enough for an operator to see that it is the right installation. */
export const contentsOf = ({ accounts, submissions, rows, manifest, bytes }: BackupSummary): string =>
  `${counted(accounts, 'account')}, ${counted(submissions, 'submission')}, ${counted(rows, 'row')} in ${counted(manifest.tables.length, 'table')}, ${size(bytes)}`;

export const momentOf = ({ manifest }: BackupSummary): string =>
  `${manifest.madeAt.slice(0, 16).replace('T', ' ')} UTC`;
