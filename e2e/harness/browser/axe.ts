/**
 * Runs axe in a page. Its Playwright wrapper would compile axe twice for every check, and open a second page to total
 * the results.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type * as Axe from 'axe-core';

interface Violation {
  id: string;
  /** The offending elements, as HTML. */
  elements: string[];
}

const source = readFileSync(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8');

/** Only an important style can break this rule, but axe would first measure each of the editor's styled elements. */
const narrowed: Axe.Spec = { rules: [{ id: 'avoid-inline-spacing', selector: '[style*="important"]' }] };

/** Unlike `page.evaluate`, this runs the source as a script, which the browser compiles once for all its pages. */
async function loadAxe(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Runtime.evaluate', { expression: `${source}\naxe.configure(${JSON.stringify(narrowed)});` });
  await devTools.detach();
}

/** `runOnly` lists rules or their tags. `exclude` has the selectors of parts to leave out, and `without` the rules. */
export async function findViolations(
  page: Page,
  runOnly: string[],
  { exclude = [], without = [] }: { exclude?: string[]; without?: string[] } = {},
): Promise<Violation[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await loadAxe(page);
  return page.evaluate(
    async ({ runOnly, exclude, rules }) => {
      const { axe } = window as unknown as { axe: typeof Axe };
      // Describing the elements that pass would be most of the work.
      const { violations } = await axe.run(
        { exclude },
        { runOnly, rules, resultTypes: ['violations'], selectors: false, elementRef: true },
      );
      // A control's name must contain its visible label, but axe also counts the shortcut that is shown beside it.
      // The viewer and the games need no such allowance.
      const showsShortcut = ({ element }: Axe.NodeResult) =>
        Boolean(element?.querySelector('kbd') && !element.closest('.viewer, .game'));
      return violations.flatMap(({ id, nodes }) => {
        const real = id === 'label-content-name-mismatch' ? nodes.filter((node) => !showsShortcut(node)) : nodes;
        return real.length === 0 ? [] : [{ id, elements: real.map(({ html }) => html) }];
      });
    },
    { runOnly, exclude, rules: Object.fromEntries(without.map((rule) => [rule, { enabled: false }])) },
  );
}
