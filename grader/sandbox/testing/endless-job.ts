/** A standalone program: judges a payment that loops for ever after an await, and prints the sandbox process's id. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hourMs } from '#contract/time-units.ts';
import { bundleJudge } from '../bundle.ts';
import { admit } from '../javascript/engine.ts';
import { defaultLimits } from '../limits.ts';
import { openSandboxProcess } from '../processes/sandbox-process.ts';

const kata = join(import.meta.dirname, '../../../content/katas/idempotent-payments');
const solution = readFileSync(join(kata, 'solutions/plain.js'), 'utf8');
const stored = "await store.update(key, { status: 'completed', response });";

const script = await bundleJudge(join(kata, 'suite/index.ts'));
const sandbox = await openSandboxProcess();
const exports = { handlePayment: 'function', schema: 'string', failureModes: 'array' } as const;
const admitted = await admit(solution.replace(stored, `${stored} for (;;) ;`), 'javascript', exports);
if (admitted.kind !== 'admitted') throw new Error(admitted.message);
await sandbox.exchange({ kind: 'load', ...script }, defaultLimits);
console.log(sandbox.pid);
const job = { kind: 'grade', schedules: 10 } as const;
await sandbox.exchange(
  {
    kind: 'judge',
    hash: script.hash,
    program: { kind: 'module', code: admitted.code },
    seed: 1,
    limits: defaultLimits,
    job,
  },
  { ...defaultLimits, cpuMs: hourMs },
);
