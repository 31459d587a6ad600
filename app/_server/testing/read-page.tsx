/**
 * Renders a page for a database test, without a build or a browser. The test file also needs
 * `vi.mock('next/headers', () => import('#server/testing/browser.ts'))`.
 */
import { text } from 'node:stream/consumers';
import { AppRouterContext, type AppRouterInstance } from 'next/dist/shared/lib/app-router-context.shared-runtime.js';
import { PathnameContext, SearchParamsContext } from 'next/dist/shared/lib/hooks-client-context.shared-runtime.js';
import type { ReactNode } from 'react';
import { prerenderToNodeStream } from 'react-dom/static';
import { vi } from 'vitest';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionCookie, sessionSecret } from '#server/requests/session/session-cookie.ts';
import { sealToken } from '#server/requests/session/session-token.ts';
import { jar } from './browser.ts';
import { sessionFor } from './database.ts';
import { type PageText, pageTextOf } from './page-text.ts';

type Page = (props: never) => ReactNode | Promise<ReactNode>;

interface Address {
  params?: Record<string, string>;
  /** The path and the query, such as a link's target. */
  href?: string;
}

/** Pages navigate only after an event, and none happens here. */
const router = {} as AppRouterInstance;

/** What `reader` first sees of the page, without its layouts. A 404 or a redirect rejects, with Next's error. */
export async function readPage(page: Page, reader: Actor | null, address: Address = {}): Promise<PageText> {
  await signIn(reader);
  const { pathname, searchParams } = new URL(address.href ?? '/', 'http://dojo.test');
  const props = {
    params: Promise.resolve(address.params ?? {}),
    searchParams: Promise.resolve(Object.fromEntries(searchParams)),
  };
  const { prelude } = await prerenderToNodeStream(
    <AppRouterContext value={router}>
      <PathnameContext value={pathname}>
        <SearchParamsContext value={searchParams}>{await page(props as never)}</SearchParamsContext>
      </PathnameContext>
    </AppRouterContext>,
  );
  return pageTextOf(await text(prelude));
}

async function signIn(reader: Actor | null): Promise<void> {
  vi.stubEnv('NEXTAUTH_SECRET', 'a secret for the tests of pages');
  jar.clear();
  const session = sessionFor(reader);
  if (session) jar.set(sessionCookie().name, await sealToken(session, sessionSecret()));
}
