import { expect, it } from 'vitest';
import { catalogue, findKata } from '#content/catalogue.ts';
import { gradeIn } from '#content/testing/grade-in.ts';
import { partialCreditOf, partialNotes } from './partial-notes.ts';

it.each([
  ['logical-clocks', 10, '2 points for each of its 4 stages, and 2 for both passes with the sentence.'],
  ['raft-election', 20, 'About 3.33 points for each of its 5 stages, and 3.33 for the sentence.'],
  ['idempotent-payments', 8, '1 point for each of its 7 stages, and 1 for the argument with the sentence.'],
  ['payments-on-redis', 1, '0.2 points for each of its 5 stages.'],
])('the form says what a share of %s is worth', (kata, points, words) => {
  expect(partialNotes(partialCreditOf(findKata(kata)!)!, points)).toEqual([words]);
});

it('the form counts each kata’s shares as its grade does', () => {
  for (const kata of catalogue) {
    const { shares } = gradeIn(kata.slug, [], { partial: true });
    const told = partialCreditOf(kata);
    expect([told?.stages, told?.rest === null]).toEqual([shares?.stages, shares?.rest === null]);
  }
});
