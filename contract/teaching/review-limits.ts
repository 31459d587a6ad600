/** Limits that a reviewer's pages state and the server enforces. */

/** In UTF-16 units. A saved remark has the same limit, so that it always fits a remark's field. */
export const remarkLengthMax = 2000;

export const savedRemarksMax = 100;

/** As many sentences as a reviewer can read with the key still in mind. */
export const explanationsPerPage = 25;

/** How often a review's page says that its text is still open. */
export const holdRenewalMs = 30_000;

/** How long that lasts. A browser may run a hidden tab's timers only once a minute. */
export const holdMs = 100_000;
