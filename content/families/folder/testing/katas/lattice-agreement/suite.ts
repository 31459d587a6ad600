import { answered, defineSuite, say } from 'quorum-dojo/kit';

const within = (some: number[], all: number[]): boolean => some.every((value) => all.includes(value));

export default defineSuite({
  request: ({ n, node, earlier }) => ({
    operation: 'propose',
    slot: earlier.filter((request) => request.node === node).length,
    values: [n],
  }),
  scenes: {
    together({ nodes, ask, wait }) {
      for (let slot = 0; slot < 4; slot++) {
        for (const node of nodes) ask(node, { operation: 'propose', slot, values: [node] });
        wait(30);
      }
    },
  },
  always: {
    comparable({ replies }) {
      for (const [index, later] of replies.entries())
        for (const first of replies.slice(0, index)) {
          if (first.request.slot !== later.request.slot) continue;
          if (!within(first.value, later.value) && !within(later.value, first.value))
            return say`Node ${first.node} decided ${first.value} ${first}, but node ${later.node} decided ${later.value} ${later}.`;
        }
    },
    valid({ requests, replies }) {
      for (const reply of replies) {
        const { slot, values } = reply.request;
        const proposed = requests.flatMap((one) => (one.slot === slot && one.order < reply.order ? one.values : []));
        if (!within(values, reply.value) || !within(reply.value, proposed))
          return say`Node ${reply.node} proposed ${values} and decided ${reply.value} ${reply}. All proposals were ${proposed}.`;
      }
    },
  },
  eventually: { answered },
});
