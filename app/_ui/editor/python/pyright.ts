/** Runs basedpyright in its two workers, and speaks the Language Server Protocol to it. Client only. */
import { addressOf } from '../files/editor-files.ts';

export interface Pyright {
  /** Resolves to null if the request fails, or the workers do. */
  ask<Answer>(method: string, params: object): Promise<Answer | null>;
  tell(method: string, params: object): void;
  stop: () => void;
}

interface Listeners {
  onNotice(method: string, params: unknown): void;
  onFailure(): void;
}

type Message =
  | { type: 'browser/newWorker'; initialData: unknown; port: MessagePort }
  | { type?: undefined; id?: number; method?: string; params?: unknown; result?: unknown };

export function startPyright({ onNotice, onFailure }: Listeners): Pyright {
  const workers: Worker[] = [];
  const waiting = new Map<number, (answer: unknown) => void>();
  let asked = 0;
  let stopped = false;
  const stop = () => {
    stopped = true;
    for (const worker of workers) worker.terminate();
    for (const resolve of waiting.values()) resolve(null);
  };
  const boot = (how: object, transfer: Transferable[] = []) => {
    const worker = new Worker(addressOf('pyright.worker.js'), { name: 'python' });
    worker.addEventListener('error', (event) => {
      event.preventDefault();
      stop();
      onFailure();
    });
    worker.postMessage({ type: 'browser/boot', ...how }, transfer);
    workers.push(worker);
    return worker;
  };
  const server = boot({ mode: 'foreground' });
  const send = (message: object) => server.postMessage({ jsonrpc: '2.0', ...message });
  server.addEventListener('message', ({ data }: MessageEvent<Message>) => {
    if (data.type) boot({ mode: 'background', initialData: data.initialData, port: data.port }, [data.port]);
    else if (data.id === undefined) onNotice(data.method ?? '', data.params);
    else if (data.method) send({ id: data.id, result: null });
    else {
      waiting.get(data.id)?.(data.result ?? null);
      waiting.delete(data.id);
    }
  });
  return {
    ask: <Answer>(method: string, params: object) =>
      new Promise<Answer | null>((resolve) => {
        if (stopped) return resolve(null);
        waiting.set(++asked, (answer) => resolve(answer as Answer | null));
        send({ id: asked, method, params });
      }),
    tell: (method, params) => send({ method, params }),
    stop,
  };
}
