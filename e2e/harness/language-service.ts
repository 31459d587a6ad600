/** Runs the editor without the TypeScript service, for tests that do not concern types. */
import type { BrowserContext } from '@playwright/test';

/** Holds TypeScript's worker in its loading state: its script never reports ready (app/_ui/editor/start-worker.ts). */
export const holdLanguageService = (context: BrowserContext): Promise<{ dispose(): Promise<void> }> =>
  context.addInitScript(() => {
    // A page that saves data does not download the worker ahead.
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
    const silent = () => Object.assign(new EventTarget(), { postMessage() {}, terminate() {} });
    window.Worker = new Proxy(Worker, {
      construct: (Native, [url, options]: [URL, WorkerOptions?]) =>
        /^(type|java)script$/.test(options?.name ?? '') ? silent() : new Native(url, options),
    });
  });
