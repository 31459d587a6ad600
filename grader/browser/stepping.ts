/** Does for a worker what sandbox/child/isolate.ts does for an isolate: runs the program's microtasks between steps. */
import type { Ask } from '../sandbox/child/drive-realm.ts';
import { describeThrownOut } from '../sandbox/child/thrown-out.ts';
import { goOn, type RealmReply, rejected, waiting } from '../sandbox/realm-protocol.ts';
import type { ProgramModule } from '../sandbox/realm/own-realm.ts';

interface Escaped {
  thrown: unknown;
}

const marker = Symbol('marker');
let onMarker = (): void => undefined;
let escaped: Escaped | undefined;

self.addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  if (event.reason === marker) onMarker();
  else escaped ??= { thrown: event.reason };
});

/**
 * A browser reports unhandled rejections in order, once no microtask is left. So a rejection of our own is the signal
 * that we need. A timer would take 4 ms, and a message may overtake the reports.
 */
const rejectMarker = (): void => void Promise.reject(marker);

/** Firefox logs a worker's rejections despite `preventDefault`. But there, messages queue behind the reports. */
function markerByMessage(): () => void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => onMarker();
  return () => port2.postMessage(null);
}

const isFirefox = 'InternalError' in globalThis;
const sendMarker = isFirefox ? markerByMessage() : rejectMarker;

const untilReported = (): Promise<void> =>
  new Promise((resolve) => {
    onMarker = resolve;
    sendMarker();
  });

/** Waits for all microtasks, and returns the first rejection that they left unhandled. */
async function settle(): Promise<Escaped | undefined> {
  await untilReported();
  // The microtasks ran after the first marker was sent, so their reports follow it.
  await untilReported();
  const first = escaped;
  escaped = undefined;
  return first;
}

/** The result rejects with the program's unhandled rejection, unless the world hears those. */
export const inSteps =
  (entry: (command: string, module?: ProgramModule) => string): Ask<ProgramModule> =>
  async (command, module) => {
    let text = entry(JSON.stringify(command), module);
    for (;;) {
      const left = await settle();
      if (!left && text !== waiting) return JSON.parse(text) as RealmReply;
      text = entry(left ? rejected + JSON.stringify(describeThrownOut(left.thrown)) : goOn);
      if (text === rejected) throw left!.thrown;
    }
  };
