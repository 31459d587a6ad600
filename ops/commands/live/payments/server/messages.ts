/** What the command and a server's process tell each other. The command sends one `Setup`, and then only replies. */
import { z } from 'zod';
import type { Throwaway } from '#ops/commands/live/servers/installed.ts';

export interface Setup {
  store: Pick<Throwaway, 'name' | 'address'>;
  /** An admitted module. */
  code: string;
  /** Zero for any that is free. */
  port: number;
}

/** The drill recognises its requests by this header. */
export const ticketHeader = 'x-request-id';

const order = z.object({
  amount: z.number(),
  currency: z.string(),
  cardToken: z.string(),
  idempotencyKey: z.string().nullable(),
});

/** The command owns the clock and the processor, so a request asks it before each of its moves. */
const question = z.discriminatedUnion('name', [
  z.object({ name: z.literal('begin'), key: z.string().optional(), ticket: z.string().optional() }),
  z.object({ name: z.literal('store') }),
  z.object({ name: z.literal('sleep'), milliseconds: z.number() }),
  z.object({ name: z.literal('create'), order }),
]);

export const reportSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('ready'), port: z.number() }),
  z.object({ kind: z.literal('asks'), id: z.number(), request: z.number(), question }),
  z.object({ kind: z.literal('answered'), request: z.number(), status: z.number() }),
  /** After this many replies, every handler waits for another. */
  z.object({ kind: z.literal('idle'), replies: z.number() }),
]);

export type Order = z.infer<typeof order>;
export type Question = z.infer<typeof question>;
export type Report = z.infer<typeof reportSchema>;

export type Charged = { charge: { id: string; amount: number; currency: string } } | { code: string };

export interface Reply {
  id: number;
  skippedMs: number;
  /** Only for `create`. */
  charged?: Charged;
}
