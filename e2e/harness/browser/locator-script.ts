/**
 * Makes the script with which Playwright finds elements cheaper. Playwright has no setting for this, so we reach into
 * it, and fail if a new version has changed the script.
 */
import type { Page } from '@playwright/test';
import { mismatch } from '#contract/installation/insides.ts';

interface World {
  rawEvaluateHandle: (this: World, source: string) => Promise<unknown>;
}

interface Internals {
  _connection: { toImpl(frame: unknown): { utilityContext(): Promise<World> } };
}

const edits = [
  // With a new number in each document's copy, Chromium would compile the script for every page. Only the references in
  // a snapshot use that number.
  { find: /"frameSeq":\d+/, put: '"frameSeq":0' },
  // A waiting `expect` would describe the whole page at every try, in case that try is the last.
  { find: /ariaSnapshotForExpectFailure\(element, options\) \{/, put: '$& return;' },
];

function lighten(script: string): string {
  return edits.reduce((edited, { find, put }) => {
    if (!find.test(edited)) throw new Error(mismatch('Playwright', `${find} in its locator script`, 'no match'));
    return edited.replace(find, put);
  }, script);
}

let isLight = false;

/** Applies to all of this process's pages from now on. */
export async function lightenLocatorScript(anyPage: Page): Promise<void> {
  if (isLight) return;
  isLight = true;
  const world = await (anyPage as unknown as Internals)['_connection'].toImpl(anyPage.mainFrame()).utilityContext();
  const everyWorld = Object.getPrototypeOf(world) as World;
  const { rawEvaluateHandle } = everyWorld;
  everyWorld.rawEvaluateHandle = function (source) {
    return rawEvaluateHandle.call(this, source.includes('InjectedScript') ? lighten(source) : source);
  };
}
