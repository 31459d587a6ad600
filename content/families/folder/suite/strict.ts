/** The suite of a kata with its own starter. Quotas forgive rare bugs, which are just what such a starter may hold. */
import type { Description } from '#contract/folder/description.ts';
import type { FolderCheck } from '#contract/folder/steps.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import suiteOf from './index.ts';

export default function strictSuite(description: Description, checks?: readonly FolderCheck[]): KitSuite {
  return suiteOf(description, checks, { isStrict: true });
}
