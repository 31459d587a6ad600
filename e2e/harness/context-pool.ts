/**
 * Lends browser contexts that are empty but warm. A new context starts a renderer, and downloads and compiles the site's
 * code. Playwright's `reuseContext` saves little of that, because it clears the cache and loses the renderer.
 */
import type { BrowserContext, Page } from '@playwright/test';
import { holdLanguageService } from './language-service.ts';

export interface ContextPool {
  /** A context without cookies, storage or permissions. Closing it closes its pages and returns it to the pool. */
  lend(wanted: { languageService: boolean }): Promise<BrowserContext>;
  close(): Promise<void>;
}

interface Pooled {
  context: BrowserContext;
  /** An idle page of the site. It keeps alive the renderer that all the context's pages share (playwright.config.ts). */
  resident: Page;
  /** Set by anything that we cannot undo. */
  spoilt: boolean;
  destroy(): Promise<void>;
}

/** `launch` must give a context with a profile on disk, because only there does Chromium keep the compiled editor. */
export function createContextPool(launch: () => Promise<BrowserContext>, origin: string): ContextPool {
  const idle: Pooled[] = [];

  async function create(): Promise<Pooled> {
    const context = await launch();
    const pooled = { context, resident: context.pages()[0]!, spoilt: false, destroy: context.close.bind(context) };
    await pooled.resident.goto(`${origin}/robots.txt`);
    pooled.resident.on('crash', () => (pooled.spoilt = true));
    const install = context.clock.install.bind(context.clock);
    context.clock.install = (options) => {
      pooled.spoilt = true;
      return install(options);
    };
    return pooled;
  }

  async function takeBack(pooled: Pooled, script?: { dispose(): Promise<void> }): Promise<void> {
    const { context, resident, spoilt, destroy } = pooled;
    if (spoilt) return destroy();
    for (const page of context.pages()) if (page !== resident) await page.close();
    await Promise.all([context.unrouteAll({ behavior: 'ignoreErrors' }), context.setOffline(false), script?.dispose()]);
    idle.push(pooled);
  }

  /** This waits for the next loan, because a closing page may still write. */
  async function empty({ context, resident }: Pooled): Promise<void> {
    const devTools = await context.newCDPSession(resident);
    await devTools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage,indexeddb' });
    await Promise.all([devTools.detach(), context.clearCookies(), context.clearPermissions()]);
  }

  return {
    async lend({ languageService }) {
      const pooled = idle.pop() ?? (await create());
      await empty(pooled);
      const held = languageService ? undefined : await holdLanguageService(pooled.context);
      let returned: Promise<void> | undefined;
      pooled.context.close = () => (returned ??= takeBack(pooled, held));
      return pooled.context;
    },
    async close() {
      await Promise.all(idle.map(({ destroy }) => destroy()));
    },
  };
}
