/** Tells an older browser so, without relying on the site's scripts or styles, which it may be unable to read. */
import { isOlderBrowser, supportedBrowsers } from '#contract/site/browsers.ts';

/** For a browser that hides its version, as one inside another app may. Keep its syntax old. */
const probe = `if (!(window.CSS && CSS.supports('color', 'light-dark(red, red)') && Map.groupBy && Intl.Segmenter))
  document.getElementById('older-browser').removeAttribute('hidden');`;

/** Above every page. */
export function OlderBrowserBar({ headers }: { headers: Pick<Headers, 'get'> }) {
  const nonce = /'nonce-([^']+)'/.exec(headers.get('content-security-policy') ?? '')?.[1];
  return (
    <>
      <p
        id="older-browser"
        role="note"
        style={{ padding: '0.5rem 1rem', background: 'Mark', color: 'MarkText', textAlign: 'center' }}
        hidden={!isOlderBrowser(headers.get('user-agent') ?? '')}
        suppressHydrationWarning
      >
        {`This browser is too old, so parts of the site may not work. Use at least ${supportedBrowsers}.`}
      </p>
      <script nonce={nonce} dangerouslySetInnerHTML={{ __html: probe }} suppressHydrationWarning />
    </>
  );
}
