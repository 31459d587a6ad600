/** The sender of a form that needs no account. We know only their network address, which rate limits count by. */
import { headers } from 'next/headers';
import { addressOf } from '../limit/address.ts';
import type { Visitor } from './actor.ts';

/** Identifies the sender by network address, even if they are signed in. */
export const anybody = async (): Promise<Visitor> => ({
  address: addressOf((await headers()).get('x-forwarded-for')),
});
