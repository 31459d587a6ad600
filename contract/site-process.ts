/** Values that the site's server (ops/web.ts) passes to the routes, which Next bundles separately. */

/** `1` or `0`. The server sets it on every request, whatever the client sent. */
export const fromThisMachineHeader = 'x-from-this-machine';

/** Bundles share no modules with the server, only the global object. */
export const siteProcess = globalThis as typeof globalThis & {
  /** Request durations, memory and the like, in Prometheus' text format. */
  quorumDojoProcessMetrics?: () => Promise<string>;
};
