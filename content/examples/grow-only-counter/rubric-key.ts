import type { Rubric, Rubrics } from '#content/prose/rubric.ts';

const explanation: Rubric = {
  lines: [
    {
      id: 'own-entry',
      text: 'Each node increments only its own entry, and the count is the sum of all entries.',
      lookFor: ['one writer per entry'],
    },
    {
      id: 'maximum',
      text: 'A merge keeps the larger value of each entry, so neither order nor repetition matters.',
      lookFor: ['the maximum, not the sum', 'a late or repeated message does no harm'],
    },
  ],
  model:
    'Each node raises only its own entry and a merge keeps the larger value of each, so the same messages lead to the same sum in any order and however often they arrive.',
  traps: ['The nodes add up the totals that they receive.', 'The latest message wins.'],
};

export const rubrics: Rubrics = { explanation };
