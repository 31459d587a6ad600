/** The supported browsers. The builds, the notice for older browsers and the manual's test all read this table. */

/**
 * The least versions, under the names that esbuild and Browserslist share. Every colour uses `light-dark()`, which
 * decides all but Firefox's. That is Tailwind's, which needs `@property`. Our scripts' newest features, such as
 * `Map.groupBy` and `Intl.Segmenter`, came earlier. The runner needs more, but leaves a run to the server without it.
 */
export const leastVersions = { chrome: '123', edge: '123', firefox: '128', safari: '17.5', ios: '17.5' };

const { chrome, edge, firefox, safari, ios } = leastVersions;

export const supportedBrowsers = `Chrome ${chrome}, Edge ${edge}, Firefox ${firefox} or Safari ${safari}`;

/** Edge and other relatives of Chrome name its version. Any browser on iOS uses the system's engine. */
const versionPatterns = [
  [/Firefox\/(\d+)/, firefox],
  [/Chrome\/(\d+)/, chrome],
  [/\bOS (\d+)_(\d+)\S* like Mac/, ios],
  [/Version\/(\d+)\.(\d+)\S* Safari\//, safari],
] as const;

/** False for a browser that we do not know. */
export function isOlderBrowser(userAgent: string): boolean {
  for (const [pattern, least] of versionPatterns) {
    const version = pattern.exec(userAgent)?.slice(1).join('.');
    if (version) return byNumbers.compare(version, least) < 0;
  }
  return false;
}

const byNumbers = new Intl.Collator('en', { numeric: true });
