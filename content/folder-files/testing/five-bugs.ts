/** The register as a kata to repair: its starter is a solution with the bugs of five of its mutants. */
import { join } from 'node:path';
import { applied, type Edit, withoutHead } from '../edits.ts';
import type { FolderFiles } from '../layout.ts';
import { readFolder } from '../read-folder.ts';

const register = readFolder(join(import.meta.dirname, '../../katas/quorum-register'));
const mutants = JSON.parse(register.get('mutants.json')!) as Record<string, { edits: Edit[] }>;

/** In the order of the stages that they break. No bug needs a node that stays down. */
const bugs = ['last-store-wins', 'node-breaks-ties', 'counts-answers', 'asks-once', 'ack-before-save'];

/** The starter after this many repairs. */
export const afterRepairs = (count: number): string =>
  applied(
    bugs.slice(count).flatMap((bug) => mutants[bug]!.edits),
    withoutHead(register.get('solutions/two-phases.ts')!),
  );

export const fiveBugs: FolderFiles = new Map([
  ...register,
  ['kata.json', JSON.stringify({ ...(JSON.parse(register.get('kata.json')!) as object), ownStarter: true })],
  ['starter.ts', afterRepairs(0)],
]);
