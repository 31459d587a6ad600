/** Runs the editor without the TypeScript service, for tests that do not concern types. */
import type { Browser, BrowserContext } from '@playwright/test';

/** Holds TypeScript's worker in its loading state: its script never reports ready (app/_ui/editor/start-worker.ts). */
export const holdLanguageService = (context: BrowserContext): Promise<unknown> =>
  context.addInitScript(() => {
    const silent = () => Object.assign(new EventTarget(), { postMessage() {}, terminate() {} });
    window.Worker = new Proxy(Worker, {
      construct: (Native, [url, options]: [URL, WorkerOptions?]) =>
        /^(type|java)script$/.test(options?.name ?? '') ? silent() : new Native(url, options),
    });
  });

/** Applies this to every context that a test creates, until the returned function is called. */
export function holdLanguageServiceEverywhere(browser: Browser): () => void {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    await holdLanguageService(context);
    return context;
  };
  return () => (browser.newContext = newContext);
}
