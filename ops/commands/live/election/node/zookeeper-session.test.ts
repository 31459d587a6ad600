import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createTurns } from './turns.ts';
import { type Done, openSession } from './zookeeper-session.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const pass = (milliseconds: number) => vi.advanceTimersByTimeAsync(milliseconds);

/** Moves the clock on while nothing runs. */
function pause(milliseconds: number): void {
  const { bigint } = process.hrtime;
  vi.spyOn(process.hrtime, 'bigint').mockImplementation(() => bigint() + BigInt(milliseconds * 1e6));
}

/** A connected session with a timeout of 3 s, on a server that answers pings until it is made silent. */
async function connected() {
  const told: string[] = [];
  const turns = createTurns((error) => told.push(String(error)));
  const server = Object.assign(new EventEmitter(), {
    silent: false,
    isUp: () => true,
    ping: (answered: () => void) => void (server.silent || answered()),
    close: vi.fn(),
  });
  const session = openSession(server, 3_000, turns, (state) => told.push(state));
  server.emit('connected');
  await pass(10);
  expect(told.splice(0)).toEqual(['CONNECTED']);
  /** Makes a call, and returns the function by which the server answers it. */
  function call(): Done<string> {
    let answer: Done<string> = () => expect.unreachable('The call was not sent.');
    session
      .call<string>((done) => (answer = done))
      .then(
        (value) => told.push(value),
        ({ code }: { code: string }) => told.push(code),
      );
    return answer;
  }
  return { told, turns, server, session, call };
}

test('a session disconnects after two thirds of its timeout in silence, and reconnects on an answer', async () => {
  const { told, server } = await connected();
  server.silent = true;
  await pass(1_980);
  expect(told).toEqual([]);
  await pass(20);
  expect(told).toEqual(['DISCONNECTED']);
  server.silent = false;
  await pass(520);
  expect(told).toEqual(['DISCONNECTED', 'CONNECTED']);
});

test('DISCONNECTED comes first after a long pause, and events wait for CONNECTED', async () => {
  const { told, turns, session, call } = await connected();
  turns.setTimer(5, () => told.push('timer'));
  session.notify(() => told.push('event'));
  call()(undefined, 'a stale answer');
  pause(2_500);
  await pass(600);
  expect(told).toEqual(['DISCONNECTED', 'CONNECTION_LOSS', 'timer', 'CONNECTED', 'event']);
});

test('a ping’s answer that a long pause delayed does not reconnect the session', async () => {
  const { told, server } = await connected();
  server.emit('disconnected');
  await pass(5);
  server.ping = (answered) => {
    server.ping = () => {};
    pause(3_500);
    answered();
  };
  await pass(600);
  expect(told).toEqual(['DISCONNECTED']);
});

test('answers and events keep their order', async () => {
  const { told, session, call } = await connected();
  const first = call();
  const second = call();
  first('NO_NODE');
  session.notify(() => told.push('event'));
  second(undefined, 'second');
  await pass(10);
  expect(told).toEqual(['NO_NODE', 'event', 'second']);
});

test('a call rejects while the session is disconnected, and for good once it has expired', async () => {
  const { told, server, session, call } = await connected();
  server.silent = true;
  server.emit('disconnected');
  session.notify(() => told.push('event'));
  await pass(10);
  call();
  await pass(10);
  server.emit('expired');
  server.emit('disconnected');
  await pass(10);
  call();
  await pass(1_000);
  expect(told).toEqual(['DISCONNECTED', 'CONNECTION_LOSS', 'EXPIRED', 'SESSION_EXPIRED']);
  expect(vi.getTimerCount()).toBe(0);
});

test('a call that was refused fails before CONNECTED, never after it', async () => {
  const { told, server, call } = await connected();
  server.emit('disconnected');
  await pass(10);
  call();
  server.emit('connected');
  await pass(20);
  expect(told).toEqual(['DISCONNECTED', 'CONNECTION_LOSS', 'CONNECTED']);
});

test('a timer that an earlier overdue timer clears never fires', async () => {
  const { told, turns } = await connected();
  const later = turns.setTimer(50, () => told.push('later'));
  turns.setTimer(20, () => {
    told.push('earlier');
    turns.clearTimer(later);
  });
  pause(100);
  await pass(100);
  expect(told).toEqual(['earlier']);
});
