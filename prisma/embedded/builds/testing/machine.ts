/** A machine in a temporary folder, whose programs are shell scripts. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Machine } from '../choose-build.ts';

export function writeScript(folder: string, name: string, script: string): string {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return folder;
}

/** Returns `bin`. */
export function installPostgres(bin: string, version: string): string {
  writeScript(bin, 'initdb', 'true');
  return writeScript(bin, 'postgres', `echo '${version}'`);
}

export function emptyMachine(): { top: string; store: string; said: string[]; machine: Machine } {
  const top = mkdtempSync(join(tmpdir(), 'quorum-dojo-machine-'));
  onTestFinished(() => rmSync(top, { recursive: true, force: true }));
  const store = join(top, 'store');
  const said: string[] = [];
  const machine: Machine = {
    env: {},
    user: undefined,
    usualFolders: [],
    sources: [],
    stores: { read: [store], write: [store] },
    say: (line) => void said.push(line),
  };
  return { top, store, said, machine };
}
