/**
 * Remembers the page that a user wanted before asking for a new password. The browser keeps it, because the link may
 * come tomorrow.
 */
import { ownPath } from '#contract/account/own-path.ts';

const key = 'quorum-dojo:way-back';

/** If the browser has no storage, the user lands on the home page. */
export function keepWayBack(to: string): void {
  try {
    if (to === '/') localStorage.removeItem(key);
    else localStorage.setItem(key, to);
  } catch {}
}

export function takeWayBack(): string {
  try {
    const to = localStorage.getItem(key);
    localStorage.removeItem(key);
    return ownPath(to);
  } catch {
    return '/';
  }
}
