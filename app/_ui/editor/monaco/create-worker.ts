/**
 * Replaces Monaco's internal/common/workers.js through a plugin in ops/build/editor-bundle.ts. The original imports every
 * contribution, and the TypeScript mode loads it only after the first editor exists, too late to register their
 * services. Every later editor on the page then complained about unknown services ("ICodeLensCache") and had different
 * contributions from the first. Client only.
 */
import * as monaco from 'monaco-editor/editor/editor.api.js';

interface WorkerOptions {
  label: string;
  moduleId: string;
  /** The language worker's initial data, sent as its second message. */
  createData: unknown;
  keepIdleModels?: boolean;
}

/**
 * Starts a worker from `MonacoEnvironment` with the handshake that Monaco's language workers expect: they ignore the
 * first message and read the second.
 */
export function createWebWorker<T extends object>({ label, moduleId, createData, keepIdleModels }: WorkerOptions) {
  const begin = async (): Promise<Worker> => {
    const worker = await self.MonacoEnvironment!.getWorker!(moduleId, label);
    worker.postMessage('ignore');
    worker.postMessage(createData);
    return worker;
  };
  return monaco.editor.createWebWorker<T>({ worker: begin(), keepIdleModels });
}
