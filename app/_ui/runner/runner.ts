/** Keeps one worker ready with a kata's world, and replaces it if it ends. Client only. */
import type { Purpose, RunnerRequest, WorldFile } from '#contract/judge/runner.ts';
import { addressOf, type EditorFile } from '../editor/files/editor-files.ts';
import { type Reply, startWalledWorker, type WalledWorker } from './walled-worker.ts';

/** For a download, and again for the worker's start. */
const startMsMax = 20_000;

export interface Runner {
  /** Whether the worker has started. After a failure it tries again, unless the browser has proved unfit. */
  ready(): Promise<boolean>;
  /** Whether it has started, and has no request. */
  isIdle(): boolean;
  /** Requests wait their turn. An idle worker gets one at once, and works while the page renders. Never rejects. */
  ask(request: RunnerRequest, timeoutMs: number): Promise<Reply>;
  close(): void;
}

export function openRunner(file: WorldFile, purpose: Purpose): Runner {
  let scripts: [runner: string, world: string] | undefined;
  let worker: WalledWorker | undefined;
  let starting: Promise<boolean> | undefined;
  let last: Promise<unknown> = Promise.resolve();
  let unanswered = 0;
  let isStarted = false;
  let isClosed = false;

  async function start(): Promise<boolean> {
    scripts ??= await Promise.all([download('runner.js'), download(file)]);
    if (isClosed) return false;
    worker = startWalledWorker(scripts[0]);
    const reply = await worker.ask({ kind: 'open', purpose, world: scripts[1] } satisfies RunnerRequest, startMsMax);
    if (reply.kind !== 'answered') throw new Error('The runner did not start.');
    if (reply.value !== true) worker.end();
    return (isStarted = reply.value === true);
  }
  const ready = () =>
    (starting ??= start().catch(() => {
      starting = undefined;
      return false;
    }));
  async function ask(request: RunnerRequest, timeoutMs: number): Promise<Reply> {
    if (!isStarted && !(await ready())) return { kind: 'failed' };
    const reply = await worker!.ask(request, timeoutMs);
    if (reply.kind !== 'answered') {
      starting = undefined;
      isStarted = false;
      void ready();
    }
    return reply;
  }

  void ready();
  return {
    ready,
    isIdle: () => isStarted && unanswered === 0,
    ask(request, timeoutMs) {
      const send = () => ask(request, timeoutMs).finally(() => (unanswered -= 1));
      unanswered += 1;
      const reply = unanswered === 1 ? send() : last.then(send);
      last = reply;
      return reply;
    },
    close() {
      isClosed = true;
      worker?.end();
    },
  };
}

async function download(file: EditorFile): Promise<string> {
  // The editor's files go first.
  const response = await fetch(addressOf(file), { priority: 'low', signal: AbortSignal.timeout(startMsMax) });
  if (!response.ok) throw new Error(`Could not load ${file}.`);
  return response.text();
}
