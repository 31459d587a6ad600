import { expect, test } from 'vitest';
import { linesAssigning } from './assignments.ts';
import { actedOf, actingExcerpts, assignmentsTo } from './excerpts.ts';
import { traceWith } from './testing/fields.ts';

const found = (lines: string[], field = 'next') => linesAssigning(lines, field).map((line) => lines[line - 1]);

test('the search finds an assignment in each language', () => {
  const lines = [
    'this.next[from] = Math.max(1, m.index);',
    'this.next[peers[i]]! -= 1; // back up',
    'if (--this.next[peer] < 1) return;',
    'this.next.get(peer)!.push(1);',
    'this.next?.set(peer, 1);',
    '[this.next, this.match] = [{}, {}];',
    'delete this.next[peer];',
    'self.next.add(sender)',
    'self.next: dict[int, int] = {}',
    'self.match, self.next = {}, {}',
    'self.next[a // 2] //= 2  # halve',
    'del self.next[peer]',
    '\tn.next[peer]++',
    '\tn.next = append(n.next, 1)',
    '\tdelete(n.next, peer)',
  ];
  expect(found(lines)).toEqual(lines);
  expect(found(['this.#next[peer] = 1;'], '#next')).toHaveLength(1);
  expect(found(['self.__next = 1'], '_Replica__next')).toHaveLength(1);
});

test('the search passes over reads, comments, strings and other fields', () => {
  expect(
    found([
      'const next = this.next[peer];',
      'if (this.next[peer] === 1 || this.next[a] <= 2 || this.next[b] != 3) x = 1;',
      'this.match[this.next[peer]] = 1;',
      'this.nextIndex = 1;',
      'this.peer.next = 1;',
      'this.next.forEach((one) => send(one));',
      '// this.next = 1',
      'send(); // this.next = 1',
      'x = 1  # self.next = 1',
      'log("this.next = 1");',
      'if self.next: x = 1',
      'send(self.next, to = 1)',
    ]),
  ).toEqual([]);
  expect(found(['this.a = 1'], '(.*')).toEqual([]);
});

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

test('the handler’s assignments come before the constructor’s', () => {
  expect(assignmentsTo(source, ['next', 'match'], 5)).toEqual({
    fields: ['next'],
    excerpts: [
      { first: 7, last: 8 },
      { first: 3, last: 3 },
    ],
    more: 0,
  });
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
