/** Notices for browsers without JavaScript. no-scripts.css keeps the pages readable there. */
import type { ReactNode } from 'react';

/** Above every page. */
export function NoScriptsBar() {
  return (
    <noscript>
      <p className="no-scripts-bar">
        <b>JavaScript is off.</b> You can read most pages, but you need it to sign in or out, write code or prose, see a
        running clock and make changes. Turn it on and reload the page.
      </p>
    </noscript>
  );
}

/** Replaces a form that would do nothing without scripts. `to`: its purpose, such as "sign in". */
export function NeedsScripts({ to, children }: { to: string; children: ReactNode }) {
  return (
    <>
      <noscript>
        <p className="note note-ochre">You need JavaScript to {to}. Turn it on and reload the page.</p>
      </noscript>
      <div className="contents noscript:hidden">{children}</div>
    </>
  );
}
