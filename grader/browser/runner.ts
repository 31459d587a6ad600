/** The runner's script. Its frame gives it a port, on which it answers the page's requests one at a time. */
import './other-engines.ts';
import type { RunnerRequest } from '#contract/judge/runner.ts';
import { type BrowserRealm, openBrowserRealm } from './browser-realm.ts';
import { run, steer } from './play.ts';
import { translate } from './translate.ts';

let realm: BrowserRealm | undefined;

async function answer(request: RunnerRequest): Promise<unknown> {
  switch (request.kind) {
    case 'open':
      realm = openBrowserRealm(request.world, request.purpose);
      // Both parsers are compiled on first use, and nobody is waiting yet.
      translate('export class A { b: C<D>[] = []; e(f: G) { for (const h of f) if (h) i(() => ({ h })); } }', 'ts');
      return true;
    case 'run':
      return run(realm!, request);
    case 'steer':
      return steer(realm!, request);
  }
}

self.onmessage = ({ ports }) => {
  const page = ports[0]!;
  page.onmessage = async ({ data }: MessageEvent<RunnerRequest>) =>
    page.postMessage(JSON.stringify(await answer(data).catch(() => null)));
};
