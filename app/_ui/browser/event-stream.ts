/**
 * Follows one of the server's event streams. Each begins with the whole state, so nothing is missed between two
 * connections.
 */

export interface StreamListeners {
  /** `state` is unchecked JSON. */
  onState(state: unknown): void;
  onConnection?(connection: 'live' | 'lost'): void;
}

/**
 * Milliseconds before a refused stream is requested again. Browsers reconnect by themselves only after a network
 * failure.
 */
const retryMs = 3000;

/**
 * Listens to the stream at `path` until the returned function is called, but only while the page is visible: over
 * HTTP/1.1 a browser allows six connections per server, so six hidden tabs would leave none to save a draft or load a
 * page.
 */
export function followStream(path: string, { onState, onConnection }: StreamListeners): () => void {
  let source: EventSource | undefined;
  let retry: ReturnType<typeof setTimeout> | undefined;
  const close = () => {
    clearTimeout(retry);
    source?.close();
  };
  const open = () => {
    close();
    const opened = (source = new EventSource(path));
    opened.addEventListener('state', (event: MessageEvent<string>) => onState(JSON.parse(event.data)));
    opened.addEventListener('open', () => onConnection?.('live'));
    opened.addEventListener('error', () => {
      onConnection?.('lost');
      if (opened.readyState === EventSource.CLOSED) retry = setTimeout(open, retryMs);
    });
  };
  const onVisibility = () => (document.visibilityState === 'visible' ? open() : close());
  onVisibility();
  document.addEventListener('visibilitychange', onVisibility);
  return () => {
    document.removeEventListener('visibilitychange', onVisibility);
    close();
  };
}
