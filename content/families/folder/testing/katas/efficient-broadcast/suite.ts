import { defineSuite, findRepeat, say } from 'quorum-dojo/kit';

export default defineSuite({
  request: ({ n }) => ({ operation: 'broadcast', value: n }),
  scenes: {
    load({ nodes, random, ask, wait }) {
      for (let value = 1; value <= 180; value++) {
        ask(random.pick(nodes), { operation: 'broadcast', value });
        wait(20);
      }
    },
  },
  always: {
    once({ requests, outputs }) {
      const twice = findRepeat(outputs, ({ node, value }) => `${node} ${value}`);
      if (twice) return say`Node ${twice.first.node} delivered ${twice.first.value} ${twice.first} and ${twice.again}.`;
      const sent = new Map(requests.map(({ value, order }) => [value, order]));
      const invented = outputs.find(({ value, order }) => (sent.get(value) ?? Infinity) > order);
      return invented && say`Node ${invented.node} invented ${invented.value} ${invented}.`;
    },
    quick({ scene, requests, outputs }) {
      const sent = new Map(requests.map((request) => [request.value, request]));
      const late = scene && outputs.find(({ value, at }) => at > (sent.get(value)?.at ?? at) + 2_000);
      if (!late) return;
      return say`${late.value} was broadcast ${sent.get(late.value)!}, and reached node ${late.node} only ${late}.`;
    },
  },
  eventually: {
    'all-deliver'({ requests, outputs, nodes }) {
      const delivered = new Set(outputs.map(({ node, value }) => `${node} ${value}`));
      for (const request of requests) {
        const lacking = nodes.find((node) => !delivered.has(`${node} ${request.value}`));
        if (lacking !== undefined) return say`Node ${lacking} never delivered ${request.value}, broadcast ${request}.`;
      }
    },
  },
});
