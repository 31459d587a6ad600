/**
 * A root folder that holds only what a child needs, read-only and at the usual paths. Parent folders are created afresh
 * and open to all, so the child can run code from below /root. DATA_DIR is simply absent.
 */
import { dirname } from 'node:path';

export interface Visible {
  path: string;
  /** A `library` folder includes the mounts below it, because a user namespace may not omit them. */
  kind: 'file' | 'folder' | 'library' | 'writable folder';
}

/** It is mounted over only in the child's mount namespace. Every Linux has this folder, and none keeps code in it. */
export const newRoot = '/sys';

/** The command that builds `newRoot` and then execs the command after it. It must run in its own mount namespace. */
export function emptyRoot(wanted: readonly Visible[], tool: (name: string) => string): string[] {
  const visible = outermost(wanted);
  const inside = (path: string): string => quoted(newRoot + path);
  const folders = new Set(['/proc', ...visible.map(({ path, kind }) => (kind === 'file' ? dirname(path) : path))]);
  // One table, because each start of mount costs milliseconds.
  const table = [...visible.map(tableRow), `proc ${newRoot}/proc proc ro,nosuid,nodev,noexec`];
  const mount = `${quoted(tool('mount'))} -n`;
  const script = [
    'set -e',
    'umask 022',
    `${mount} -t tmpfs -o mode=755,size=1m,nosuid,nodev,noexec root ${newRoot}`,
    `${quoted(tool('mkdir'))} -p ${[...folders].map(inside).join(' ')}`,
    ...visible.filter(({ kind }) => kind === 'file').map(({ path }) => `: >${inside(path)}`),
    `printf '%s\\n' ${table.map(quoted).join(' ')} >${newRoot}/fstab`,
    `${mount} --all --fstab ${newRoot}/fstab`,
    `${mount} -o remount,bind,ro,nosuid,nodev,noexec root ${newRoot}`,
    'exec "$@"',
  ];
  return [tool('sh'), '-c', script.join('; '), 'empty-root'];
}

/** Drops duplicates, and paths that lie inside another. */
const outermost = (all: readonly Visible[]): Visible[] =>
  [...new Map(all.map((one) => [one.path, one])).values()].filter(
    ({ path }) => !all.some((other) => path.startsWith(`${other.path}/`)),
  );

const options: Record<Visible['kind'], string> = {
  file: 'bind,ro',
  folder: 'bind,ro',
  library: 'rbind,ro',
  'writable folder': 'bind,rw,noexec',
};

const tableRow = ({ path, kind }: Visible): string =>
  `${field(path)} ${field(newRoot + path)} none ${options[kind]},nosuid,nodev`;

/** A mount table writes white space and backslashes in octal. */
const field = (path: string): string =>
  path.replace(/[ \t\n\r\v\f\\]/g, (unit) => `\\${unit.charCodeAt(0).toString(8).padStart(3, '0')}`);

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;
