/** The rule that only an election on etcd has. */
import type { Books } from '#content/families/election/suite/books/book-entries.ts';
import { claimText } from '#content/families/election/suite/rules/claims-told.ts';
import { Name, when, type ElectionRule } from '#content/families/election/suite/rules/rule.ts';
import type { Election } from '#content/families/election/world/election.ts';
import { finding } from '#grader/check/finding.ts';
import { noLease, type EtcdTypes } from '../world/calls.ts';

export const everyKeyHasALease: ElectionRule = {
  id: 'every-key-has-a-lease',
  title: 'Every key has a lease',
  headline: 'A node put a key without a lease',
  explanation:
    'A node that crashes cannot delete its key. Only a lease removes it then, and a key without one blocks the election for good. A put that names no lease also takes a key off the lease that it had.',
  source: 'The contract: `put`',
  reached: ({ stocks }) => stocks.some((stock) => stock.some(({ claims }) => claims.length > 0)),
  check(books: Books) {
    const { events } = books.election as Election<EtcdTypes>;
    for (const [index, event] of events.entries()) {
      if (event.kind !== 'applied' || !event.message || (event.call.name !== 'put' && event.call.name !== 'txn'))
        continue;
      const { life, sentIn, sentAt, request } = event.message;
      const bare = event.state.entries.find(({ kv, maker }) => maker === life.client && kv.lease === noLease);
      if (!bare) continue;
      const sent = when({ event: sentIn, at: sentAt });
      const applied = when({ event: index, at: event.at, by: request });
      const key = claimText(books, { name: bare.kv.key });
      const told =
        bare.kv.version === 1
          ? finding`${Name(life)} sent a put without a lease ${sent}. It created the ${key} ${applied}, and nothing removes that key if the node crashes.`
          : finding`${Name(life)} sent a put without a lease ${sent}. That left the ${key} without one ${applied}, and nothing removes that key if the node crashes.`;
      return { ...told, atFault: life.client };
    }
    return null;
  },
};
