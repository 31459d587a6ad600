/**
 * Notes the path that Back or Forward leads to within this document. Its listener must come before Next's, which shows
 * the page at once, so instrumentation-client.ts loads it.
 */
let cameBackTo: string | null = null;

if (typeof window !== 'undefined')
  window.addEventListener('popstate', () => void (cameBackTo = location.pathname), { capture: true });

/** Whether Back or Forward has led to this path. True once per visit. */
export function takeCameBack(path: string): boolean {
  if (cameBackTo !== path) return false;
  cameBackTo = null;
  return true;
}
