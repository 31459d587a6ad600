/**
 * Streams one object's state as server-sent events until it is done, or its account has too many streams. Every message
 * holds the whole state, so missing one does no harm.
 */
import type { PieceOfNews } from '#contract/job/queue.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { Listener } from './news.ts';

/** How to react to a piece of news: read the state now, read it soon, or do nothing. */
export type Concern = 'now' | 'soon' | 'no';

export interface Watched<State> {
  /** The watcher's account id. */
  account: string;
  /** The current state; null if there is nothing to watch any more. A changed state must be a new object. */
  read(): Promise<State | null>;
  isDone(state: State): boolean;
  /** `news` is null if some may have been missed. `state` is null before the first read. */
  concern(news: Parameters<Listener>[0], state: State | null): Concern;
  /** The state after this news, if it follows without a read. Otherwise `concern` decides. */
  amend?(news: PieceOfNews, state: State): State | undefined;
  subscribe(listener: Listener): () => void;
  /** Aborted when the browser disconnects. */
  signal: AbortSignal;
  /** The last id that a reconnecting browser has seen. */
  lastEventId?: number;
  /** The delay for `soon`. All requests within it share one read. */
  soonMs?(state: State | null): number;
}

/** At most 15 s. Streams beat on the second, so that they can share a read. */
const untilHeartbeatMs = (): number => 15_000 - (Date.now() % 1000);

const headers = {
  'Content-Type': 'text/event-stream; charset=utf-8',
  'Cache-Control': 'no-store, no-transform',
  'X-Accel-Buffering': 'no',
};

/** Sends the state at once and after every change, and closes after sending a state that is done. */
export function eventStream<State>(watched: Watched<State>): Response {
  let end: () => void = () => {};
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => {
      end = follow(watched, controller);
    },
    cancel: () => end(),
  });
  return new Response(body, { headers });
}

/** Feeds the stream until it is done, aborted or cancelled; the returned function ends it. */
function follow<State>(watched: Watched<State>, controller: ReadableStreamDefaultController<Uint8Array>): () => void {
  let id = watched.lastEventId ?? 0;
  let last: { state: State; text: string } | undefined;
  let phase: 'idle' | 'reading' | 'ended' = 'idle';
  /** A request that arrived during a read, which may have started too early to see the change. */
  let wanted: Concern = 'no';
  let later: NodeJS.Timeout | undefined;

  const send = (text: string): void => controller.enqueue(encodeText(text));
  const unsubscribe = watched.subscribe((news) => {
    // A read that is under way may return an older state than the amended one.
    const amended = news && last && phase === 'idle' ? watched.amend?.(news, last.state) : undefined;
    if (amended === undefined) ask(watched.concern(news, last?.state ?? null));
    else show(amended);
  });
  let heartbeat = setTimeout(beat, untilHeartbeatMs());
  let release: (() => void) | undefined;
  watched.signal.addEventListener('abort', end, { once: true });

  function beat(): void {
    heartbeat = setTimeout(beat, untilHeartbeatMs());
    send(': still here\n\n');
    // The heartbeat makes up for news lost with a connection, so a page is never out of date for longer than this.
    ask('now');
  }

  function end(): void {
    if (phase === 'ended') return;
    phase = 'ended';
    clearTimeout(heartbeat);
    clearTimeout(later);
    unsubscribe();
    release?.();
    watched.signal.removeEventListener('abort', end);
    try {
      controller.close();
    } catch {
      // The browser cancelled it already.
    }
  }

  function ask(concern: Concern): void {
    if (concern === 'no' || phase === 'ended') return;
    if (phase === 'reading') {
      if (wanted !== 'now') wanted = concern;
    } else if (concern === 'now') {
      clearTimeout(later);
      later = undefined;
      void tell();
    } else {
      later ??= setTimeout(() => ask('now'), watched.soonMs?.(last?.state ?? null) ?? 1000);
    }
  }

  function show(state: State): void {
    if (state === last?.state) return;
    const text = JSON.stringify(state);
    if (text !== last?.text) send(`event: state\nid: ${(id += 1)}\ndata: ${text}\n\n`);
    last = { state, text };
  }

  async function tell(): Promise<void> {
    phase = 'reading';
    const state = await watched.read().catch((error: unknown) => {
      console.error(`events: ${error instanceof Error ? error.message : String(error)}`);
      // Keep the last state: the next heartbeat or piece of news retries.
      return last?.state;
    });
    if (hasEnded()) return;
    if (state === null) return end();
    if (state !== undefined) {
      show(state);
      if (watched.isDone(state)) return end();
      // Only after a read that found something, or a cookie whose session has ended could close its owner's streams.
      release ??= holdStream(watched.account, end);
    }
    phase = 'idle';
    const next = wanted;
    wanted = 'no';
    ask(next);
  }

  /** A function, because `phase` changes while `tell` waits, which the compiler does not see. */
  function hasEnded(): boolean {
    return phase === 'ended';
  }

  if (watched.signal.aborted) {
    end();
  } else {
    // Some proxies wait for the first bytes of the body.
    send(': watching\n\n');
    ask('now');
  }
  return end;
}

/** Per process, because each keeps reading the database. A visible tab holds at most three, and a hidden one none. */
export const streamsPerAccount = 30;

const shared = globalThis as typeof globalThis & { quorumDojoStreams?: Map<string, Set<() => void>> };

/**
 * Counts a stream until the returned function is called. Over the limit, this calls `end` on the account's oldest
 * stream. Refusing the newest would let dead connections lock their owner out, whereas a browser that is still
 * listening reconnects by itself.
 */
function holdStream(account: string, end: () => void): () => void {
  const streams = (shared.quorumDojoStreams ??= new Map<string, Set<() => void>>());
  const own = streams.get(account) ?? new Set();
  streams.set(account, own.add(end));
  if (own.size > streamsPerAccount) own.values().next().value?.();
  return () => {
    own.delete(end);
    if (own.size === 0) streams.delete(account);
  };
}
