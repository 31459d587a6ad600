/** Mutants that trust Redis to keep what it acknowledged. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'no-downstream-key': {
    of: 'waits-and-stores.ts',
    killedBy: 'failover-charged-once',
    bug: 'It relies on its claim alone, and sends the processor no key.',
    edits: [[', idempotencyKey: key', '']],
  },
  'downstream-key-from-the-claim': {
    of: 'waits-and-stores.ts',
    killedBy: 'failover-charged-once',
    bug: 'Its downstream key comes from the claim, which a failover can lose.',
    edits: [['charge(environment, key, request)', 'charge(environment, hash(claim), request)']],
  },
  'downstream-key-includes-the-body': {
    of: 'waits-and-stores.ts',
    killedBy: 'failover-charged-once',
    bug: 'Its downstream key includes the body, so another body is charged too once the entry is lost.',
    edits: [['charge(environment, key, request)', 'charge(environment, hash([key, fingerprint]), request)']],
  },
  'stores-over-any-value': {
    of: 'waits-and-stores.ts',
    killedBy: 'answer-survives-failover',
    bug: 'It stores its answer with XX, so its failure can replace the success of a request that claimed after a failover.',
    edits: [['{ IFEQ: claim, KEEPTTL: true }', '{ XX: true, KEEPTTL: true }']],
  },
  'answer-has-a-receipt-number': {
    of: 'takes-over.ts',
    killedBy: 'answer-survives-failover',
    bug: 'Its answer holds a fresh id, so an answer that is built again differs from the lost one.',
    edits: [
      ['charge({ charges }', 'charge({ charges, uuid }'],
      ['body: { id } }', 'body: { id, receipt: uuid() } }'],
    ],
  },
  'stores-key-reused': {
    of: 'waits-and-stores.ts',
    killedBy: 'first-body-not-locked-out',
    bug: 'It stores the processor’s refusal of another body, which then keeps the key from the first.',
    edits: [
      [
        ['if (response.status === 422) await redis.delex(key, { IFEQ: claim }).catch(() => {});', 'else await'],
        'await',
      ],
    ],
  },
  'keeps-the-ttl-of-a-lost-key': {
    of: 'plain.js',
    killedBy: 'keys-expire',
    bug: 'It stores its answer with KEEPTTL and no condition, so a lost key comes back without a time to live.',
    edits: [['{ IFEQ: claim, KEEPTTL: true }', '{ KEEPTTL: true }']],
  },
});
