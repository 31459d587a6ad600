/**
 * Runs the judge's script, which is the sandbox's own, in a new context. The program is another process, so
 * the script needs no isolate.
 */
import { constants, createContext, Script } from 'node:vm';
import type { Transport } from '#contract/judge/program-protocol.ts';
import { goOn, type RealmCommand, type RealmReply, waiting } from '../sandbox/realm-protocol.ts';

export function enterRealm(script: string): (command: RealmCommand, transport?: Transport) => RealmReply {
  // The realm freezes its global object, which must therefore be an ordinary one.
  const context = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
  const entry = new Script(script, { filename: 'judge' }).runInContext(context) as (...parts: unknown[]) => string;
  const runMicrotasks = new Script('');
  return (command, transport) => {
    let text = entry(JSON.stringify(command), transport);
    while (text === waiting) {
      runMicrotasks.runInContext(context);
      text = entry(goOn);
    }
    return JSON.parse(text) as RealmReply;
  };
}
