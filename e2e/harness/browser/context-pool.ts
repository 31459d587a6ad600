/**
 * Lends browser contexts that are empty but warm. A new context starts a renderer, and downloads and compiles the site's
 * code. Playwright's `reuseContext` saves little of that, because it clears the cache and loses the renderer.
 */
import type { BrowserContext, Page } from '@playwright/test';
import { keepPage, type KeptPage } from './kept-page.ts';
import { holdLanguageService } from './language-service.ts';
import { lightenLocatorScript } from './locator-script.ts';

export interface ContextPool {
  /** A context without cookies, storage or permissions. Closing it returns it to the pool. */
  lend(wanted: { languageService: boolean }): Promise<BrowserContext>;
  close(): Promise<void>;
}

interface Pooled {
  context: BrowserContext;
  /** An idle page of the site. It keeps alive the renderer that all the context's pages share (playwright.config.ts). */
  resident: Page;
  /** The first page of each loan. */
  kept?: KeptPage;
  createdAt: number;
  /** Set by anything that we cannot undo. */
  spoilt: boolean;
  /** The context's own methods, which a loan replaces. */
  own: Pick<BrowserContext, 'newPage' | 'close'>;
}

/** `launch` must give a context with a profile on disk, because only there does Chromium keep the compiled editor. */
export function createContextPool(launch: () => Promise<BrowserContext>, origin: string): ContextPool {
  const idleAddress = `${origin}/robots.txt`;
  /** Oldest first. Every test's first browser is then the same one, and the others seldom compile the editor. */
  const idle: Pooled[] = [];

  async function create(): Promise<Pooled> {
    const context = await launch();
    const own = { newPage: context.newPage.bind(context), close: context.close.bind(context) };
    const pooled = { context, resident: context.pages()[0]!, createdAt: performance.now(), spoilt: false, own };
    await pooled.resident.goto(idleAddress);
    await lightenLocatorScript(pooled.resident);
    pooled.resident.on('crash', () => (pooled.spoilt = true));
    const install = context.clock.install.bind(context.clock);
    context.clock.install = (options) => {
      pooled.spoilt = true;
      return install(options);
    };
    return pooled;
  }

  async function takeBack(pooled: Pooled, script?: { dispose(): Promise<void> }): Promise<void> {
    const { context, resident, spoilt, own } = pooled;
    if (spoilt) return own.close();
    const closeOtherPages = async () => {
      for (const page of context.pages()) if (page !== resident && page !== pooled.kept?.page) await page.close();
    };
    await closeOtherPages();
    await Promise.all([context.unrouteAll({ behavior: 'ignoreErrors' }), context.setOffline(false), script?.dispose()]);
    if (!(await pooled.kept?.reset())) pooled.kept = undefined;
    await closeOtherPages();
    idle.push(pooled);
    idle.sort((a, b) => a.createdAt - b.createdAt);
  }

  /** This waits for the next loan, because a closing page may still write. */
  async function empty({ context, resident }: Pooled): Promise<void> {
    const devTools = await context.newCDPSession(resident);
    await devTools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage,indexeddb' });
    await Promise.all([devTools.detach(), context.clearCookies(), context.clearPermissions()]);
  }

  async function lend({ languageService }: { languageService: boolean }): Promise<BrowserContext> {
    const pooled = idle.shift() ?? (await create());
    const { context, own } = pooled;
    await empty(pooled);
    const held = languageService ? undefined : await holdLanguageService(context);
    context.newPage = async () => {
      context.newPage = own.newPage;
      return (pooled.kept ??= keepPage(await own.newPage(), idleAddress)).page;
    };
    let returned: Promise<void> | undefined;
    context.close = () => (returned ??= takeBack(pooled, held));
    return context;
  }

  async function close(): Promise<void> {
    await Promise.all(idle.map(({ own }) => own.close()));
  }

  return { lend, close };
}
