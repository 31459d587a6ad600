/** A page that serves one test after another. A new page would decode the site's scripts, styles and fonts again. */
import type { EventEmitter } from 'node:events';
import type { Page } from '@playwright/test';

export interface KeptPage {
  page: Page;
  /** Leaves the site's page, and undoes what a test has set. Returns false if that is impossible. */
  reset(): Promise<boolean>;
}

/** `idleAddress` is a document of the site that runs no script. */
export function keepPage(page: Page, idleAddress: string): KeptPage {
  let spoilt = false;
  page.on('crash', () => (spoilt = true));
  const addInitScript = page.addInitScript.bind(page);
  page.addInitScript = (...script) => {
    spoilt = true;
    return addInitScript(...script);
  };
  const size = page.viewportSize()!;
  const events = page as unknown as EventEmitter;
  const listeners = () =>
    events.eventNames().flatMap((name) => events.listeners(name).map((listener) => ({ name, listener })));
  const lasting = new Set(listeners().map(({ listener }) => listener));

  async function reset(): Promise<boolean> {
    if (spoilt || page.isClosed()) return false;
    for (const { name, listener } of listeners()) if (!lasting.has(listener)) events.off(name, listener as () => void);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    try {
      await page.mainFrame().goto(idleAddress);
    } catch {
      return false; // The page was navigating by itself.
    }
    await Promise.all([
      page.evaluate(() => sessionStorage.clear()),
      page.emulateMedia({ media: null, colorScheme: 'light', forcedColors: null }),
      page.setViewportSize(size),
      page.mouse.move(-1, -1),
    ]);
    return true;
  }

  return { page, reset };
}
