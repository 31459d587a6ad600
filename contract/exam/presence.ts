/** How an exam's open pages report to the site, and what it answers. */
import { z } from 'zod';

export const presencePath = '/api/exam/presence';

/** The pause between two reports, for the exam's own page and for the waiting page. */
export const reportEveryMs = { writing: 15_000, waiting: 3000 };

/** A browser that has not reported for this long is silent. A background tab's timers fire only once a minute. */
export const silentAfterMs = 75_000;

/** A browser waits to be admitted for this long after each report. */
export const waitingForMs = 30_000;

/** Times are ms since 1970, by the server's clock. */
const waitingSchema = z.object({
  kind: z.literal('waiting'),
  serverNow: z.number(),
  deadlineAt: z.number(),
  notice: z.object({ text: z.string(), at: z.number() }).nullable(),
});
export type Waiting = z.infer<typeof waitingSchema>;

export const presenceSchema = z.discriminatedUnion('kind', [
  /** The account's exam belongs to this session. */
  z.object({ kind: z.literal('writing') }),
  waitingSchema,
  z.object({ kind: z.literal('no-exam') }),
  /** This session ended during the exam, which goes on in another. */
  z.object({ kind: z.literal('moved') }),
  z.object({ kind: z.literal('signed-out') }),
]);
export type Presence = z.infer<typeof presenceSchema>;
