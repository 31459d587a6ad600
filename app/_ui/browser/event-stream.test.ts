import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { listen } from '../job/use-job.ts';
import { followStream } from './event-stream.ts';

let sources: FakeSource[];
let page: EventTarget & { visibilityState: DocumentVisibilityState };

class FakeSource extends EventTarget {
  static readonly CLOSED = 2;
  readyState = 1;
  constructor() {
    super();
    sources.push(this);
  }
  close(): void {
    this.readyState = FakeSource.CLOSED;
  }
}

const connections = () => sources.filter(({ readyState }) => readyState !== FakeSource.CLOSED);
const send = (state: unknown) =>
  connections()[0]!.dispatchEvent(new MessageEvent('state', { data: JSON.stringify(state) }));
function refuse(): void {
  const [source] = connections();
  source!.close();
  source!.dispatchEvent(new Event('error'));
}
function become(state: DocumentVisibilityState): void {
  page.visibilityState = state;
  page.dispatchEvent(new Event('visibilitychange'));
}

beforeEach(() => {
  sources = [];
  page = Object.assign(new EventTarget(), { visibilityState: 'visible' as const });
  vi.stubGlobal('document', page).stubGlobal('EventSource', FakeSource).useFakeTimers();
});
afterEach(() => void vi.unstubAllGlobals().useRealTimers());

test('a tab opened in the background connects only once it is shown', () => {
  become('hidden');
  followStream('/events', { onState() {} });
  expect(connections()).toHaveLength(0);
  become('visible');
  expect(connections()).toHaveLength(1);
});

test('a refused stream is requested again, unless the tab was hidden meanwhile', () => {
  followStream('/events', { onState() {} });
  refuse();
  vi.runAllTimers();
  expect(connections()).toHaveLength(1);
  refuse();
  become('hidden');
  vi.runAllTimers();
  expect(connections()).toHaveLength(0);
});

test('a hidden tab that waits for a verdict holds no connection, and gets the verdict when it is shown', () => {
  const dispatch = vi.fn();
  listen('/events', z.object({ kind: z.enum(['queued', 'done']) }), 'one', dispatch);
  send({ kind: 'queued' });
  become('hidden');
  expect(connections()).toHaveLength(0);
  become('visible');
  send({ kind: 'done' });
  expect(dispatch).toHaveBeenLastCalledWith({ kind: 'told', id: 'one', state: { kind: 'done' } });
  become('hidden');
  become('visible');
  expect(connections()).toHaveLength(0);
});
