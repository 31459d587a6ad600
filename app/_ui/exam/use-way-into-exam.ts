import { useRouter } from 'next/navigation';
import { hasEarlierPages } from '../browser/earlier-pages.ts';

/**
 * Returns a function that replaces this page with an exam's. Earlier pages must not stay in the router's cache or the
 * editor's memory, so they call for a new document. Without any, the site need not render HTML, nor the editor load again.
 */
export function useWayIntoExam(): (path: string) => void {
  const router = useRouter();
  return (path) => (hasEarlierPages() ? location.replace(path) : router.replace(path));
}
