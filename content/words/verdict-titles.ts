/** Words for the ids that a stored verdict holds. */
import { setApart } from '#contract/text/direction.ts';
import { capitalised } from './reading.ts';

/** A title for a rule that neither its verdict nor today's suite describes: "Single leader per term". */
export const titleFromId = (id: string): string => capitalised(id.replaceAll('-', ' '));

/** For a rule without a headline. Its title alone would state the opposite of what happened. */
export const headlineFromTitle = (title: string): string => `Broke “${setApart(title)}”`;

/** By the `part` that a verdict stores, which must stay readable after its kata changes. */
const parts = new Map([['process', 'the clock rules']]);

/** Completes “It covers …”: "the clock rules only". */
export const partOnly = (part: string): string => `${parts.get(part) ?? `the part “${part}”`} only`;
