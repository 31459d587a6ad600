/** Starts a sandbox process behind the walls that the operating system and Node can provide. */
import { fileURLToPath } from 'node:url';
import { bundleChild } from '../bundle.ts';
import { chooseStep } from '../confine/choose-step.ts';
import { sandboxCode } from '../confine/code-paths.ts';
import { startConfined, type Confined } from '../confine/start-confined.ts';
import { endsWithParent } from '../confine/steps.ts';

const childFile = fileURLToPath(new URL('../child/child.ts', import.meta.url));
const startFile = fileURLToPath(new URL('../child/start.cjs', import.meta.url));

/** A verdict is over in less than a second, and V8's defaults suit programs that run for much longer. */
const engine = [
  // Compiles the judge's functions once per process, when its script loads, so that later isolates get them from V8's
  // code cache. By default only functions that are called immediately are cached. This saves 8 ms per submission, a
  // twelfth of one that fails early.
  '--no-lazy',
  // The optimising compiler inlines up to 920 bytes of callees into each function, and a verdict ends before that pays
  // off. A third of that budget saves a tenth of a verdict's CPU time (5 % to 20 %, at a thousand schedules).
  '--max-inlined-bytecode-size-cumulative=300',
  // At the default of 3,000 it also optimises code that has nearly finished its work: 5 % to 10 % of a verdict.
  '--invocation-count-for-turbofan=20000',
];

/** Starts a process. Only the time zone is in its environment. */
export async function startChild(): Promise<Confined> {
  const [{ step }, code] = await Promise.all([chooseStep(), bundleChild(childFile)]);
  const reads = sandboxCode();
  const flags = [
    '--no-node-snapshot',
    '--no-warnings',
    ...engine,
    '--permission',
    '--allow-addons',
    // A new thread could load native code again, so threads are allowed only if one has to watch the parent.
    ...(endsWithParent(step) ? [] : ['--allow-worker']),
    ...reads.map((path) => `--allow-fs-read=${path}`),
  ];
  const command = [process.execPath, ...flags, startFile, childFile, String(code.length)] as const;
  const confined = startConfined(step, { command, env: { TZ: 'UTC' }, reads });
  // Writing to a dead process fails. Its close event says more than the broken pipe does.
  confined.child.stdin.on('error', () => undefined).write(code);
  return confined;
}
