/** A program's error within a sentence. Of a traceback, only the innermost place fits. */
export function errorWithin(error: string, shortened: (headline: string) => string): string {
  const [headline, place] = error.split('\n  line ');
  return place === undefined ? shortened(error) : `${shortened(headline!)} (line ${place})`;
}
