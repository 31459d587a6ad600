/** Loads the editor's bundle and its styles, once per page. Client only. */
import type * as bundle from './bundle.ts';
import { addressOf } from './editor-files.ts';

type Bundle = typeof bundle;

/** Shares one result among all callers. After a failure, the next call tries again. */
function untilLoaded<Result>(load: (tries: number) => Promise<Result>): () => Promise<Result> {
  let loading: Promise<Result> | null = null;
  let tries = 0;
  return () =>
    (loading ??= load(tries++).catch((error: unknown) => {
      loading = null;
      throw error;
    }));
}

// A browser remembers that a module failed to load. With a new fragment, it asks again for the same file.
const loadScript = untilLoaded(
  (tries): Promise<Bundle> => import(/* turbopackIgnore: true */ addressOf('bundle.js') + (tries ? `#${tries}` : '')),
);

const loadStyles = untilLoaded(
  () =>
    new Promise((resolve, reject) => {
      const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: addressOf('bundle.css') });
      link.onload = resolve;
      link.onerror = () => {
        link.remove();
        reject(new Error(`Could not load ${link.href}.`));
      };
      document.head.append(link);
    }),
);

export async function loadEditor(): Promise<Bundle> {
  const [script] = await Promise.all([loadScript(), loadStyles()]);
  return script;
}
