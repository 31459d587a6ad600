import { expect, test } from 'vitest';
import { actedOf, actingExcerpts } from './excerpts.ts';
import { traceWith } from './testing/fields.ts';

const source = `class Node {
  constructor() {
    this.next = {};
  }
  receive(from, message) {
    if (message.ok) return;
    this.next[from] = Math.max(
      1, message.index);
    this.save();
    this.env.send(from, {
      type: 'Reply',
    });
  }
}`.split('\n');

test('an excerpt has the handler’s head, and each call in its context', () => {
  const acted = [{ line: 10 }, { line: 5, within: 'receive' }, { line: 9 }, { line: 99 }];
  expect(actingExcerpts(source, acted)).toEqual([
    { first: 5, last: 5 },
    { first: 8, last: 12 },
  ]);
});

test('a service’s event shows the line that called it', () => {
  const call = { id: 0, from: 0, to: 1 };
  const answer = { id: 1, from: 1, to: 0 };
  const acted = actedOf(
    traceWith(
      { sent: [call], lines: [{ line: 1, within: 'handle' }, { line: 4 }] },
      { node: 1, message: call, sent: [answer] },
      { message: answer },
    ),
  );
  expect([acted(1), acted(2)]).toEqual([
    { by: 0, lines: [{ line: 4 }] },
    { by: 2, lines: [] },
  ]);
});
