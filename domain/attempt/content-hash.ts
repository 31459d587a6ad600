/** Fingerprints the texts that a learner was given, so that a page can say if they have changed since. */
import { createHash } from 'node:crypto';
import { remembered } from '#content/course/remembered.ts';
import type { KataTexts } from '#content/kata-files/material.ts';

/** 12 hexadecimal digits of the SHA-256 of prompt, contracts and starters. */
export const contentHash = remembered(({ prompt, contracts, starters }: KataTexts): string =>
  createHash('sha256')
    .update(JSON.stringify([prompt, Object.values(contracts).join(''), Object.entries(starters).sort()]))
    .digest('hex')
    .slice(0, 12),
);
