/** Our optional katas in the order of their release, so that a new one moves no column of an export. */
import { folderKatas, optionalKatas } from './catalogue.ts';
import type { Kata } from './kata-definition/kata.ts';
import { isVariant } from './kata-definition/variants.ts';

export const optionalByRelease: readonly Kata[] = [
  ...optionalKatas.filter(isVariant),
  ...optionalKatas.filter((kata) => !isVariant(kata) && !kata.inFolder),
  ...folderKatas,
];
