import { answered, defineSuite, type Request, say } from 'quorum-dojo/kit';

const sumOf = (requests: Request[]): number =>
  requests.reduce((sum, request) => sum + (request.operation === 'add' ? request.amount : 0), 0);

export default defineSuite({
  request: ({ random }) =>
    random.chance(0.6) ? { operation: 'add', amount: random.between(1, 9) } : { operation: 'read' },
  finalRequest: { operation: 'read' },

  always: {
    'never-too-high'({ requests }) {
      for (const read of requests) {
        if (read.operation !== 'read' || !read.reply) continue;
        const { reply } = read;
        const most = sumOf(requests.filter(({ order }) => order < reply.order));
        if (reply.value > most)
          return say`Node ${read.node} answered ${reply.value} ${reply}, but clients had added only ${most}.`;
      }
    },
  },

  eventually: {
    'all-counted'({ requests, finalRequests }) {
      // An add without a reply may count or not.
      const least = sumOf(requests.filter(({ reply }) => reply));
      for (const { operation, node, reply } of finalRequests)
        if (operation === 'read' && reply && reply.value < least)
          return say`Node ${node} answered ${reply.value} ${reply}, but the answered adds come to ${least}.`;
    },
    answered,
  },
});
