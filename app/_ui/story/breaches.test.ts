import { expect, test } from 'vitest';
import { readRules } from '../../../content/kata-files/read-rules.ts';
import { brokenClocks } from './clocks/broken.ts';
import { brokenRoles } from './election/broken-roles.ts';
import { brokenTerms } from './election/broken-terms.ts';
import { brokenTiming } from './election/broken-timing.ts';
import { brokenAnswers } from './payments/broken-answers.ts';
import { brokenCalls } from './payments/broken-calls.ts';

const worded = {
  'logical-clocks': [brokenClocks],
  'raft-election': [brokenRoles, brokenTerms, brokenTiming],
  'idempotent-payments': [brokenAnswers, brokenCalls],
};

/** The vector that the event has, beside the one that it should have, says it all; or nothing happens at all. */
const needNone = ['only-own-entry-moves', 'own-entry-counts-events', 'schema-is-a-valid-table', 'handler-under-30-lines']; // prettier-ignore

test('every rule of the judge has its own words for the event that breaks it, and no word is left of a rule that is gone', async () => {
  const rules = await readRules();
  for (const [kata, words] of Object.entries(worded)) {
    const ids = rules[kata]!.map(({ id }) => id).filter((id) => !needNone.includes(id));
    expect(words.flatMap((one) => Object.keys(one)).toSorted(), kata).toEqual(ids.toSorted());
  }
});
