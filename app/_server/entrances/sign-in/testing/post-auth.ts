import { askRoute } from '../../hot/testing/ask-route.ts';

/** The Cookie header that a browser would send after this answer, had it no cookies before. */
export const cookiesOf = ({ headers }: Response): string =>
  headers
    .getSetCookie()
    .map((line) => line.split(';')[0])
    .join('; ');

/** Posts to one of next-auth's routes as the site's pages do. */
export async function postAuth(path: string, fields: Record<string, string>, cookie = ''): Promise<Response> {
  const csrf = await askRoute('/api/auth/csrf');
  const body = new URLSearchParams({ ...(await csrf.json()), json: 'true', ...fields });
  return askRoute(`/api/auth/${path}`, { method: 'POST', body, headers: { cookie: `${cookie}; ${cookiesOf(csrf)}` } });
}
