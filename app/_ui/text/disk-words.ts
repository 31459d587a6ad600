/** How full the disk is, in words. */

/** Mirrors the type in app/_server/summaries/installation. */
export interface Disk {
  freeBytes: number;
  totalBytes: number;
  filling: boolean;
}

/** Decimal units, as disks are sold: 950 MB, 1.2 GB, 70 GB. */
export function sizeWords(bytes: number): string {
  const megabytes = bytes / 1e6;
  if (megabytes < 999.5) return `${Math.round(megabytes)} MB`;
  const gigabytes = megabytes / 1000;
  return `${gigabytes < 9.95 ? gigabytes.toFixed(1) : Math.round(gigabytes).toLocaleString('en-GB')} GB`;
}

export const freeWords = ({ freeBytes, totalBytes }: Disk): string =>
  `${sizeWords(freeBytes)} of ${sizeWords(totalBytes)} free`;

export const fillingWords = (disk: Disk): string =>
  disk.freeBytes < 1e6 ? 'The disk is full.' : `The disk is filling up: ${freeWords(disk)}.`;
