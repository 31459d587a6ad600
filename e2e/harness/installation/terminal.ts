/**
 * A reader's terminal: runs the manual's commands in a stand-in checkout, so that their files and data stay out of the
 * real one.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '#ops/build/root.ts';
import type { Command } from '#ops/checks/manual/testing/commands.ts';
import { choosePort } from '#prisma/free-port.ts';

export interface Terminal extends Disposable {
  checkout: string;
  dataDir: string;
  /**
   * Resolves to the command's output; rejects on an unexpected exit code. If it starts the site, stops that once it is
   * up.
   */
  run(command: Command): Promise<string>;
}

export function openTerminal(): Terminal {
  const home = mkdtempSync(join(tmpdir(), 'quorum-dojo-manual-'));
  const checkout = join(home, 'checkout');
  const dataDir = join(checkout, '.data');
  mkdirSync(checkout);
  for (const name of readdirSync(root)) if (!name.startsWith('.')) symlinkSync(join(root, name), join(checkout, name));

  async function run({ line, exitCode }: Command): Promise<string> {
    const env = {
      ...process.env,
      // Playwright forces colours, and Node.js warns if it finds both settings.
      NO_COLOR: undefined,
      DATA_DIR: dataDir,
      DATABASE_URL: '',
      BACKUP_DIR: '',
      PORT: String(await choosePort()),
    };
    // Without a shell in between, the signal reaches npm.
    const script = line.endsWith('npm start') ? `exec env ${line}` : line;
    const child = spawn('sh', ['-c', script], { cwd: checkout, env, stdio: ['ignore', 'pipe', 'pipe'] });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        output += text;
        if (!child.killed && output.includes('Ctrl-C stops everything.')) child.kill('SIGINT');
      });
    const [code, signal] = await once(child, 'close');
    if (code !== exitCode) throw new Error(`"${line}" ended with ${code ?? signal}, not ${exitCode}:\n${output}`);
    return output;
  }

  return { checkout, dataDir, run, [Symbol.dispose]: () => rmSync(home, { recursive: true, force: true }) };
}
