/**
 * A worker without network, cookies or storage. It lives in a sandboxed frame, from which it inherits an opaque origin
 * and a policy that allows no request. Client only.
 */
import { addressOf } from '../editor/files/editor-files.ts';

export type Reply = { kind: 'answered'; value: unknown } | { kind: 'too-slow' } | { kind: 'failed' };

export interface WalledWorker {
  /** Takes one request at a time, and never rejects. Any reply but an answer has ended the worker. */
  ask(request: unknown, timeoutMs: number): Promise<Reply>;
  end(): void;
}

/** The judge's limit for a trace, and room for console output. */
const answerUnitsMax = 5 * 2 ** 20;
/** The frame greets before it has loaded, but the two events may change places on their way. */
const greetingMs = 1000;
const failed = { kind: 'failed' } as const;

/** The script's first message brings a port, on which it answers each request with JSON. */
export function startWalledWorker(script: string): WalledWorker {
  const talk = new MessageChannel();
  const alarm = new MessageChannel();
  const frame = Object.assign(document.createElement('iframe'), { hidden: true, title: 'Runner' });
  frame.sandbox.add('allow-scripts');
  frame.src = addressOf('frame.html');
  // A frame that a proxy's headers have blocked loads like any other, but never greets.
  const greeting = new AbortController();
  const start = ({ source }: MessageEvent): void => {
    if (source === null || source !== frame.contentWindow) return;
    greeting.abort();
    // An opaque origin has no name to address.
    frame.contentWindow?.postMessage(script, '*', [talk.port2, alarm.port2]);
  };
  window.addEventListener('message', start, { signal: greeting.signal });
  frame.addEventListener('load', () => setTimeout(() => greeting.signal.aborted || settle(failed), greetingMs));
  document.body.append(frame);

  let onReply: ((reply: Reply) => void) | undefined;
  let timer: number | undefined;
  const settle = (reply: Reply): void => {
    clearTimeout(timer);
    onReply?.(reply);
    if (reply.kind === 'answered') return;
    // A browser ends a worker with its document, even in an endless loop.
    frame.remove();
    greeting.abort();
    talk.port1.close();
    alarm.port1.close();
  };
  talk.port1.onmessage = ({ data }) => settle(read(data));
  alarm.port1.onmessage = () => settle(failed);
  return {
    ask: (request, timeoutMs) =>
      new Promise((resolve) => {
        onReply = resolve;
        if (!frame.isConnected) return settle(failed);
        timer = window.setTimeout(() => settle({ kind: 'too-slow' }), timeoutMs);
        talk.port1.postMessage(request);
      }),
    end: () => settle(failed),
  };
}

function read(data: unknown): Reply {
  if (typeof data !== 'string' || data.length > answerUnitsMax) return failed;
  try {
    return { kind: 'answered', value: JSON.parse(data) };
  } catch {
    return failed;
  }
}
