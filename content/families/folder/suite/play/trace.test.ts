import { expect, test } from 'vitest';
import { eventsPerReport } from '#grader/kit/world/meter.ts';
import { described, toy } from '../testing/toy.ts';
import { traceOf } from './trace.ts';

const flooding = `export class Node {
  constructor(env) { this.env = env; this.flood(100); }
  get(request) { this.env.reply(request, 0); }
  put(request) { this.env.reply(request, null); }
  flood(rounds) {
    for (let copy = 0; copy < 20; copy++) this.env.send(this.env.id, { rounds });
    if (rounds > 1) this.env.setTimer(1, () => this.flood(rounds - 1));
  }
  receive() {}
}`;

test('tracing a flood earns CPU time as it goes, so the sandbox does not blame the program', () => {
  const kata = toy(described(), flooding);
  const played = kata.played(0);
  const earned: number[] = [];
  kata.program.earn = (events) => void earned.push(events);

  const { events } = traceOf(played);

  const messages = events.flatMap(({ message, sent = [] }) => (message ? [message, ...sent] : sent));
  expect(messages.length).toBeGreaterThan(2 * eventsPerReport);
  const reports = Math.floor((played.turns.length + messages.length) / eventsPerReport);
  expect(earned).toEqual(Array.from({ length: reports }, () => eventsPerReport));
});
