import { dirname } from 'node:path';

/** A file's URL path. Route groups do not appear in it, and files in private folders have none. */
export function addressOf(file: string): string | null {
  const folders = dirname(file).split('/');
  if (folders.some((folder) => folder.startsWith('_'))) return null;
  return `/${folders.filter((folder) => folder !== '.' && !folder.startsWith('(')).join('/')}`;
}
