import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { eventStream, streamsPerAccount, type Concern, type Watched } from './event-stream.ts';
import type { Listener } from './news.ts';

type State = { kind: 'queued' | 'running' | 'done'; at?: number };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A stream over a state that the test sets, and the stream's output so far. */
function watching(first: State | Error | null, more: Partial<Watched<State>> = {}) {
  let state: State | null | Error = first;
  let reads = 0;
  const listeners = new Set<Listener>();
  const browser = new AbortController();
  const response = eventStream<State>({
    account: expect.getState().currentTestName!,
    async read() {
      reads += 1;
      if (state instanceof Error) throw state;
      return state;
    },
    isDone: ({ kind }) => kind === 'done',
    concern: (news): Concern => (news === null ? 'now' : news.id === 'ours' ? 'now' : 'soon'),
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    signal: browser.signal,
    ...more,
  });
  let text = '';
  let ended = false;
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  void (async () => {
    for (let next = await reader.read(); !next.done; next = await reader.read()) text += next.value;
    ended = true;
  })();
  const settle = (): Promise<unknown> => vi.advanceTimersByTimeAsync(0);
  return {
    response,
    browser,
    reader,
    listeners,
    reads: () => reads,
    settle,
    ended: () => ended,
    async become(next: State | null | Error, id = 'ours') {
      state = next;
      for (const listener of listeners) listener({ kind: 'submission', id });
      await settle();
    },
    /** The states sent since the last call, with their event ids. */
    told() {
      const events = [...text.matchAll(/event: state\nid: (\d+)\ndata: (.*)\n\n/g)];
      text = '';
      return events.map(([, id, data]) => [Number(id), (JSON.parse(data!) as State).kind]);
    },
    text: () => text,
  };
}

describe('an event stream', () => {
  it('an event stream tells proxies not to buffer it', () => {
    const { headers } = watching({ kind: 'queued' }).response;
    expect(Object.fromEntries(headers)).toEqual({
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store, no-transform',
      'x-accel-buffering': 'no',
    });
  });

  it('an event stream sends the state at once and at every change, and ends when it is done', async () => {
    const stream = watching({ kind: 'queued' });
    await stream.settle();
    expect(stream.told()).toEqual([[1, 'queued']]);
    await stream.become({ kind: 'running' });
    expect(stream.told()).toEqual([[2, 'running']]);
    await stream.become({ kind: 'running' });
    expect(stream.told()).toEqual([]);
    await stream.become({ kind: 'done' });
    expect(stream.told()).toEqual([[3, 'done']]);
    expect(stream.ended()).toBe(true);
    expect(stream.listeners.size).toBe(0);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('an event stream continues from the last id that the browser saw', async () => {
    const stream = watching({ kind: 'done' }, { lastEventId: 41 });
    await stream.settle();
    expect(stream.told()).toEqual([[42, 'done']]);
  });

  it('an event stream reads once a second, however many other jobs finish', async () => {
    const stream = watching({ kind: 'queued', at: 9 });
    await stream.settle();
    for (let at = 8; at > 0; at -= 1) await stream.become({ kind: 'queued', at }, 'another');
    expect(stream.reads()).toBe(1);
    await vi.advanceTimersByTimeAsync(1000);
    expect(stream.reads()).toBe(2);
    expect(stream.told()).toHaveLength(2);
  });

  it('an event stream reads less often if its state allows it, but still sends its own news at once', async () => {
    const stream = watching({ kind: 'queued', at: 9 }, { soonMs: (state) => state!.at! * 1000 });
    await stream.settle();
    await stream.become({ kind: 'queued', at: 8 }, 'another');
    await vi.advanceTimersByTimeAsync(8999);
    expect(stream.reads()).toBe(1);
    await vi.advanceTimersByTimeAsync(1);
    expect(stream.reads()).toBe(2);
    await stream.become({ kind: 'done' });
    expect(stream.ended()).toBe(true);
  });

  it('an account with too many streams loses its oldest, and other accounts lose none', async () => {
    const other = watching({ kind: 'queued' }, { account: 'somebody else' });
    const own = Array.from({ length: streamsPerAccount + 2 }, () => watching({ kind: 'queued' }));
    await other.settle();
    expect(own.flatMap((stream, index) => (stream.ended() ? [index] : []))).toEqual([0, 1]);
    expect(other.ended()).toBe(false);
  });

  it('an event stream does not count against its account once it has ended', async () => {
    const first = watching({ kind: 'queued' });
    for (let count = 0; count < streamsPerAccount; count += 1) await watching({ kind: 'done' }).settle();
    expect(first.ended()).toBe(false);
  });

  it('an event stream does not miss a change that comes while it reads', async () => {
    const stream = watching({ kind: 'queued' });
    void stream.become({ kind: 'running' });
    void stream.become({ kind: 'done' });
    await stream.settle();
    expect(stream.told().at(-1)).toEqual([expect.any(Number), 'done']);
  });

  it('an event stream sends heartbeats, and catches up on missed news', async () => {
    const stream = watching({ kind: 'queued' });
    await stream.settle();
    stream.listeners.clear();
    await stream.become({ kind: 'done' });
    expect(stream.told()).toEqual([[1, 'queued']]);
    await vi.advanceTimersByTimeAsync(15_000);
    expect(stream.text()).toContain(': still here\n\n');
    expect(stream.told()).toEqual([[2, 'done']]);
  });

  it('an event stream survives a database outage', async () => {
    const log = vi.spyOn(console, 'error').mockReturnValue();
    const stream = watching(new Error('connection refused'));
    await stream.settle();
    expect(stream.told()).toEqual([]);
    await stream.become({ kind: 'done' });
    expect(stream.told()).toEqual([[1, 'done']]);
    expect(log).toHaveBeenCalledOnce();
    log.mockRestore();
  });

  it.each([
    ['goes away', (stream: ReturnType<typeof watching>) => stream.browser.abort()],
    ['cancels', (stream: ReturnType<typeof watching>) => void stream.reader.cancel()],
  ])('an event stream leaves nothing behind when the browser %s', async (_how, leave) => {
    const stream = watching({ kind: 'queued' });
    await stream.settle();
    leave(stream);
    await stream.settle();
    expect(stream.listeners.size).toBe(0);
    expect(vi.getTimerCount()).toBe(0);
    const before = stream.reads();
    await stream.become({ kind: 'done' });
    expect(stream.reads()).toBe(before);
  });

  it('an event stream ends when the watched object is gone', async () => {
    const stream = watching(null);
    await stream.settle();
    expect(stream.ended()).toBe(true);
    expect(stream.told()).toEqual([]);
  });
});
