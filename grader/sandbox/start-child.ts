/** How a sandbox process is started: which walls the operating system and Node can put around it. */
import { fileURLToPath } from 'node:url';
import { chooseStep } from './confine/choose-step.ts';
import { sandboxCode } from './confine/code-paths.ts';
import { startConfined, type Confined } from './confine/start-confined.ts';
import { endsWithParent } from './confine/steps.ts';

const childFile = fileURLToPath(new URL('./child.ts', import.meta.url));

/** A verdict is over in less than a second, and V8's defaults suit programs that run for much longer. */
const engine = [
  // The judge's functions are compiled when its script is loaded, once per process, and come out of V8's code cache afterwards; by default
  // only those that are called at once do. 8 ms less for each submission: a twelfth of one that fails early.
  '--no-lazy',
  // The optimising compiler gives each function the code of those that it calls, up to 920 bytes of it, and has not earned what that costs
  // when a verdict is over. A third of it takes a tenth of the processor time from a verdict (of a thousand schedules; 5 % to 20 %).
  '--max-inlined-bytecode-size-cumulative=300',
  // At the default of 3,000 it also optimises code that has nearly finished its work: 5 % to 10 % of a verdict.
  '--invocation-count-for-turbofan=20000',
];

/** Starts a process. Only the time zone is in its environment. */
export async function startChild(): Promise<Confined> {
  const { step } = await chooseStep();
  const reads = sandboxCode();
  const flags = [
    '--no-node-snapshot',
    '--no-warnings',
    ...engine,
    '--permission',
    '--allow-addons',
    // A new thread could load native code again, so there are threads only where one has to watch the parent.
    ...(endsWithParent(step) ? [] : ['--allow-worker']),
    ...reads.map((path) => `--allow-fs-read=${path}`),
  ];
  return startConfined(step, { command: [process.execPath, ...flags, childFile], env: { TZ: 'UTC' }, reads });
}
