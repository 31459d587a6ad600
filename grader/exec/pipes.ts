/** Pipes that block. A suite calls the program synchronously, and Node's own pipes to a child never block. */
import { execFileSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Descriptors, each opened by itself, so that a program cannot change the mode of ours. */
interface Ends {
  read: number;
  write: number;
}

export interface Pipes {
  input: Ends;
  output: Ends;
  /** Further ends of `output`, which never block. */
  spare: Ends;
}

const { O_NONBLOCK, O_RDONLY, O_WRONLY } = constants;

/** The named pipes are gone again before this returns, so no ending can leave them behind. */
export function openPipes(): Pipes {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-exec-'));
  try {
    const input = join(folder, 'input');
    const output = join(folder, 'output');
    execFileSync('mkfifo', [input, output]);
    // Opening one end waits for the other, unless a reader that does not block comes first.
    const first = endsOf(input, O_NONBLOCK);
    const spare = endsOf(output, O_NONBLOCK);
    const pipes = { input: endsOf(input, 0), output: endsOf(output, 0), spare };
    for (const end of Object.values(first)) closeSync(end);
    return pipes;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const endsOf = (path: string, flags: number): Ends => ({
  read: openSync(path, O_RDONLY | flags),
  write: openSync(path, O_WRONLY | flags),
});
