/**
 * Checks that a request came from one of this site's pages. Routes that change data call it. Next does the same for
 * server actions.
 */

/**
 * Uses Sec-Fetch-Site, which pages cannot forge. Browsers omit it on plain HTTP except for localhost, and then this
 * compares Origin with the requested host. A request with neither header did not come from our pages.
 */
export function isSameOrigin({ headers }: Pick<Request, 'headers'>): boolean {
  const site = headers.get('sec-fetch-site');
  if (site !== null) return site === 'same-origin';
  const origin = headers.get('origin');
  const host = headers.get('x-forwarded-host') ?? headers.get('host');
  return origin !== null && host !== null && URL.canParse(origin) && new URL(origin).host === host;
}
