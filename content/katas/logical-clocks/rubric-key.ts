import type { Rubric, Rubrics } from '../../prose/rubric.ts';

/** Lamport 1978, section 2 (the clock condition, IR1 and IR2). */
const explanation: Rubric = {
  lines: [
    {
      id: 'advance',
      text: 'Every event increments the process’s own counter.',
      lookFor: ['counting local events and sends, not just receives'],
    },
    {
      id: 'merge',
      text: 'A message carries the sender’s counter, and the receiver continues from the larger of the two, plus one.',
      lookFor: ['the maximum, not the sender’s value', 'then one more, so that the receive is later than both'],
    },
    {
      id: 'meaning',
      text: 'So a cause always has the smaller number; the converse doesn’t hold.',
      lookFor: ['order by cause, not by time', 'no claim that a smaller number proves a cause'],
    },
  ],
  model:
    'Each process counts its own events and sends the count with each message, and the receiver continues from the larger of the two plus one, so every cause has a smaller number than its effects.',
  traps: [
    'The clocks are synchronised.',
    'A smaller number means the event happened before.',
    'The receiver takes the sender’s number.',
  ],
};

export const rubrics: Rubrics = { explanation };
