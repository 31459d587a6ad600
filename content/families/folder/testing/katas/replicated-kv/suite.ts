import { answered, defineSuite, linearizable, say } from 'quorum-dojo/kit';

export default defineSuite({
  request: ({ random, n }) =>
    random.chance(0.6) ? { operation: 'append', key: 'a', value: `${n};` } : { operation: 'get', key: 'a' },
  finalRequest: { operation: 'get', key: 'a' },
  scenes: {
    split({ nodes, ask, wait, cut }) {
      ask(nodes[0]!, { operation: 'append', key: 'a', value: 'x' });
      wait(1_000);
      cut(nodes.slice(0, 2));
      for (const node of nodes.slice(2)) {
        wait(500);
        ask(node, { operation: 'append', key: 'a', value: `${node}` });
      }
      wait(6_500);
    },
    long({ nodes, random, ask, wait }) {
      for (let n = 0; n < 100; n++) {
        ask(random.pick(nodes), { operation: 'append', key: 'a', value: 'x' });
        wait(100);
      }
    },
  },
  always: {
    linearizable: linearizable<string>({
      initial: '',
      step: (value, request) => (request.operation === 'append' ? [value + request.value, null] : [value, value]),
    }),
    'majority-goes-on'({ scene, replies, faultsEndedAt }) {
      const slow =
        scene === 'split' && replies.find(({ at, request }) => request.at < faultsEndedAt && at > request.at + 2_000);
      return slow && say`Node ${slow.node} could reach a majority ${slow.request}, but answered only ${slow}.`;
    },
  },
  eventually: { answered },
});
