import { statSync } from 'node:fs';

/** A folder's device and inode. Links, mounts and a new name leave them alone, but a copy has its own. */
export function identifyFolder(path: string): string {
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev}:${ino}`;
}
