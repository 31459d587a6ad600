/**
 * Reads the kernel's view of another process. This is done from outside, because a process in a user namespace sees a
 * false identity.
 */
import { readFileSync } from 'node:fs';

export interface Privileges {
  uid: number;
  hasCapabilities: boolean;
  mayGainPrivileges: boolean;
}

/** Undefined if there is no /proc, or we may not read it. */
function readProc(pid: number, name: string): string | undefined {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return undefined;
  }
}

export function privilegesOf(pid: number): Privileges | undefined {
  const status = readProc(pid, 'status');
  if (status === undefined) return undefined;
  const field = (name: string): string | undefined => new RegExp(`^${name}:\\s*(\\w+)`, 'm').exec(status)?.[1];
  return {
    uid: Number(field('Uid')),
    hasCapabilities: !/^0+$/.test(field('CapPrm') ?? ''),
    mayGainPrivileges: field('NoNewPrivs') !== '1',
  };
}

/** The names in its environment. */
export const variablesOf = (pid: number): string[] | undefined =>
  readProc(pid, 'environ')
    ?.split('\0')
    .filter(Boolean)
    .map((entry) => entry.split('=')[0]!);

/** Whether its network holds our listener on 127.0.0.1. */
export function seesListener(pid: number, port: number): boolean | undefined {
  const hex = port.toString(16).toUpperCase().padStart(4, '0');
  return readProc(pid, 'net/tcp')?.includes(`:${hex} `);
}
