import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('a long reply and the next one reach the parent, although the process is then killed', () => {
  const script = `
    import { reply } from ${JSON.stringify(new URL('./reply.ts', import.meta.url).href)};
    reply({ kind: 'failed', note: 'x'.repeat(4_000_000) });
    reply({ kind: 'turn', isSuites: true });
    process.kill(process.pid, 'SIGKILL');`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], { maxBuffer: Infinity });
  expect(String(stdout).replace(/x+/, ({ length }) => `${length} letters`)).toBe(
    '{"kind":"failed","note":"4000000 letters"}\n{"kind":"turn","isSuites":true}\n',
  );
});
