/** Mistakes that an audit row must not hide, although it is a second record for the payment. */
import { mutants } from '#content/testing/mutants.ts';

/** The row's name is longer than any key, so it is no other payment's record. */
const audit = (store: string): string =>
  `await ${store}.insert('seen:'.padEnd(256, '-') + key, { ...record, requestHash: 'seen' }, { ttlMs: 86_400_000 });`;

export default mutants({
  'audits-and-takes-over-a-second-early': {
    of: 'refuses-and-releases.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'It writes an audit row first, and calls a claim abandoned after 119 seconds.',
    edits: [
      ['const stale = 120_000;', 'const stale = 119_000;'],
      ['if (!(await store.insert(key,', [audit('store'), 'if (!(await store.insert(key,']],
    ],
  },
  'audits-takes-over-and-stops': {
    of: 'state-machine.js',
    killedBy: 'no-claim-left-behind',
    bug: 'It writes an audit row first, takes over a claim, and then answers 409 as if it had lost.',
    edits: [
      ["return won ? 'charge' : reply(409, 'in flight');", "return reply(409, 'in flight');"],
      ["while (typeof state === 'string')", [audit('environment.store'), "while (typeof state === 'string')"]],
    ],
  },
});
