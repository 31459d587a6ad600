/** What the command and a node's process tell each other. The command sends one `Setup`, and later 'start'. */
import { z } from 'zod';
import type { Product } from '#ops/commands/live/servers/installed.ts';

/** The lease's TTL, or the session's timeout. */
export const leaseMs = 3_000;
/** A node reports a beat this often, if the machine lets it run. */
export const beatMs = 10;
/** Requests and changes of role in any 10 s. Ten times what the contracts allow, so that only a flood ends a run. */
export const callsMax = 1_000;

export interface Setup {
  id: string;
  service: Product['name'];
  address: string;
  /** An admitted module. */
  code: string;
}

const at = z.number();

/** `at` is on the clock that all processes share. */
export const reportSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('ready') }),
  /** The node has run every timer that was due by `at`. */
  z.object({ kind: z.literal('beat'), at }),
  z.object({ kind: z.literal('lead'), at, token: z.number() }),
  z.object({ kind: z.literal('follow'), at }),
  z.object({ kind: z.literal('flooded') }),
]);

export type Report = z.infer<typeof reportSchema>;
