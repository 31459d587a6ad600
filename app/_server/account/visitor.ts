/** Who asks by a form that needs no account: nobody but a network address, by which tries are counted. */
import { headers } from 'next/headers';
import { addressOf } from '../limit/address.ts';

export type Visitor = { address: string };

/** Identifies the sender by network address, even if they are signed in. */
export const anybody = async (): Promise<Visitor> => ({
  address: addressOf((await headers()).get('x-forwarded-for')),
});
