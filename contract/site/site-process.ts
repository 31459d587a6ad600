/** What the site's front process (ops/server/front/main.ts) tells the routes and pages. */

/** `1` or `0`. The front sets it on every request, and overwrites the client's. */
export const fromThisMachineHeader = 'x-from-this-machine';

/** A page's own path and query, which Next does not tell it. The front overwrites the client's. */
export const ownPathHeader = 'x-own-path';

/** `1` if a request passes those that wait for a page process, or else `0`. The front overwrites the client's. */
export const goesFirstHeader = 'x-goes-first';

/** The variable in which a page process finds when its front started, in milliseconds since 1970. */
export const siteStartVariable = 'SITE_STARTED_AT_MS';

export interface Front {
  /** Whether a page process is running. */
  servesPages(): boolean;
  /** Request durations, memory and the like, for all of the site's processes, in Prometheus' text format. */
  processMetrics(): Promise<string>;
}
