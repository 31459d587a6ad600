/** Runs the editor without its type checkers, for tests that do not concern types. */
import type { BrowserContext } from '@playwright/test';

/** Holds a checker's worker in its loading state: its script never reports ready (app/_ui/editor/files/start-worker.ts). */
export const holdLanguageService = (context: BrowserContext): Promise<{ dispose(): Promise<void> }> =>
  context.addInitScript(() => {
    // A page that saves data does not download the worker ahead.
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
    const silent = () => Object.assign(new EventTarget(), { postMessage() {}, terminate() {} });
    window.Worker = new Proxy(Worker, {
      construct: (Native, [url, options]: [URL, WorkerOptions?]) =>
        /^(typescript|javascript|python)$/.test(options?.name ?? '') ? silent() : new Native(url, options),
    });
  });
