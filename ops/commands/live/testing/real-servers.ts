import { isFull } from '#contract/testing/depth.ts';
import { type Installed, thisMachine } from '../servers/installed.ts';
import { liveKatas } from '../servers/products.ts';

/** Every copy of a kata's server on this machine, at full depth. `ops/checks/test.ts` names those that are missing. */
export const realServers = (kata: string): Installed[] =>
  isFull ? liveKatas.get(kata)!.product.find(thisMachine) : [];
