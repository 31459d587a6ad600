/** Gives a browser test's page the runner's functions, so that it can play many programs without an editor. */
import '#ui/browser/zod-without-eval.ts';
import { openRuns } from '../runs.ts';
import { openSteering } from '../steering.ts';
import { startWalledWorker } from '../walled-worker.ts';

const runner = { openRuns, openSteering, startWalledWorker };
Object.assign(globalThis, { runner });

export type InPage = typeof runner;
