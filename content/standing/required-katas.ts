import { catalogue } from '../catalogue.ts';

/** The slugs of the katas that the completion standard and the Fluent distinction cover, in learning order. */
export const requiredKatas: readonly string[] = catalogue.filter(({ required }) => required).map(({ slug }) => slug);
