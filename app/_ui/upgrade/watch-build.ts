/**
 * Notices an upgrade in the first answer from the new build. It wraps `fetch` in order to see Next's own requests too:
 * if another build answers a refresh, Next reloads the page without asking.
 */
import { buildHeader } from '#contract/site/build.ts';
import { askToReload } from './ask-to-reload.ts';

const send = window.fetch;

window.fetch = async (...request) => {
  const response = await send(...request);
  const build = response.headers.get(buildHeader);
  // An answer that the browser may have cached can come from an earlier build than this page.
  const isFresh = response.headers.get('Cache-Control')?.includes('no-store');
  if (isFresh && build !== null && build !== process.env.NEXT_PUBLIC_BUILD_ID) askToReload();
  return response;
};
