import './globals.css';
import type { Metadata } from 'next';
import { cookies, headers } from 'next/headers';
import type { ReactNode } from 'react';
import { sessionCookie } from '#server/requests/session/session-cookie.ts';
import { publicUrl } from '#server/settings.ts';
import { NoScriptsBar } from '#ui/shell/no-scripts.tsx';
import { OlderBrowserBar } from '#ui/shell/older-browser.tsx';
import { fontVariables } from '#ui/theme/fonts.ts';
import { readTheme, themeCookie } from '#ui/theme/theme.ts';
import { KeptTexts } from '#ui/upgrade/kept-texts.tsx';

/** Next adds each page's own title and description. A page that sets `openGraph` replaces all of this. */
const preview: Metadata['openGraph'] = {
  type: 'website',
  siteName: 'Quorum Dojo',
  locale: 'en_GB',
  images: { url: '/preview.png', width: 1200, height: 630, alt: 'Quorum Dojo: timed katas in distributed systems' },
};

/** A function, because link previews need the site's address, which is not known when the site is built. */
export async function generateMetadata(): Promise<Metadata> {
  return {
    metadataBase: URL.parse(publicUrl()),
    title: { default: 'Quorum Dojo', template: '%s · Quorum Dojo' },
    description:
      'Practise distributed systems patterns with timed code katas, judged on replayable executions with injected faults.',
    // No previewer is signed in, and Next copies all of this for every segment of every page.
    openGraph: (await cookies()).has(sessionCookie().name) ? null : preview,
  };
}

/** Not part of the metadata, which Next works out and sends again with every link that is followed. */
const constantTags = (
  <>
    <link rel="icon" href="/icon.svg" type="image/svg+xml" />
    <link rel="apple-touch-icon" href="/apple-touch-icon.png" />
    <link rel="manifest" href="/manifest.webmanifest" />
    <meta name="color-scheme" content="light dark" />
    <meta name="theme-color" media="(prefers-color-scheme: light)" content="#ffffff" />
    <meta name="theme-color" media="(prefers-color-scheme: dark)" content="#141a21" />
  </>
);

/** The scheme a learner chose is in a cookie, so that the server's first bytes already carry it and nothing flashes. */
export default async function RootLayout({ children }: { children: ReactNode }) {
  const theme = readTheme((await cookies()).get(themeCookie)?.value);
  return (
    <html lang="en" className={fontVariables} data-theme={theme === 'system' ? undefined : theme}>
      <head>{constantTags}</head>
      <body>
        <NoScriptsBar />
        <OlderBrowserBar headers={await headers()} />
        {children}
        <KeptTexts />
      </body>
    </html>
  );
}
