/** The execution that a folder's opening shows: what its author may pick, and its limits. */
import type { FolderCheck } from './steps.ts';

/** In the words of a step's check. The kit may add one fault of `stage`, or of an earlier one. */
export type OpeningPick = Pick<FolderCheck, 'stage' | 'nodes' | 'requests' | 'scene'>;

/** The kit aims at `least` to `most` events, and cuts any execution off after `max`. */
export const openingEvents = { least: 8, most: 20, max: 40 };

export const captionsMax = 10;
