/** How a page sets its countdown. The answer waits for no statement, so the round trip bounds the error closely. */
import { z } from 'zod';

export const timePath = '/api/time';

/** In ms since 1970. */
export const serverTimeSchema = z.object({ serverNow: z.number() });
