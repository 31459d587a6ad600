/** Runs next-auth without Next, through its handler for API routes. */
import { createRequire } from 'node:module';
import type { NextAuthOptions } from 'next-auth';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { cookiesIn } from '#server/requests/session/cookie-jar.ts';

const require = createRequire(import.meta.url);

type Handler = (request: object, response: object, options: NextAuthOptions) => Promise<void>;

/** `path` has the segments after /api/auth. The answer gets `headers`, to which `options` may add meanwhile. */
export async function runNextAuth(
  request: HotRequest,
  path: string[],
  headers: Headers,
  options: NextAuthOptions,
): Promise<Response> {
  // On first use, because it loads an OpenID client and a renderer, which would slow every start.
  const { default: handle } = require('next-auth/next') as { default: Handler };
  const asked = {
    method: request.method,
    query: { ...Object.fromEntries(new URL(request.url).searchParams), nextauth: path },
    headers: Object.fromEntries(request.headers),
    cookies: Object.fromEntries(cookiesIn(request.headers.get('cookie'))),
    body: await fieldsOf(request),
  };
  let status = 200;
  let body: string | object | undefined;
  const send = (sent?: string | object): void => void (body = sent);
  const response = {
    status(code: number) {
      status = code;
      return response;
    },
    // It asks only for the cookies so far, which `headers` keeps anyway.
    getHeader: () => undefined,
    setHeader: (name: string, value: string | [string]) => headers.append(name, String(value)),
    send,
    json: send,
    end: send,
  };
  await handle(asked, response, options);
  return typeof body === 'object' ? Response.json(body, { status, headers }) : new Response(body, { status, headers });
}

async function fieldsOf(request: HotRequest): Promise<unknown> {
  const type = request.headers.get('content-type') ?? '';
  if (type.includes('application/json')) return request.json().catch(() => undefined);
  if (type.includes('application/x-www-form-urlencoded'))
    return Object.fromEntries(new URLSearchParams(await request.text()));
  return undefined;
}
