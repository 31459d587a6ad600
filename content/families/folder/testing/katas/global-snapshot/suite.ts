import { defineSuite, type History, say } from 'quorum-dojo/kit';

/** Each coin of each snapshot, with whether it had left and arrived at the cut. */
function* crossings({ requests, outputs }: History) {
  for (const start of requests) {
    if (start.operation !== 'snapshot') continue;
    const cut = (node: number) =>
      outputs.find((o) => o.output === 'record' && o.name === start.name && o.node === node);
    for (const sent of requests) {
      if (sent.operation !== 'transfer') continue;
      const from = cut(sent.node);
      const to = cut(sent.target);
      const credit = outputs.find((o) => o.output === 'credit' && o.coin === sent.coin);
      if (from && to)
        yield {
          name: start.name,
          sent,
          to,
          left: sent.order < from.order,
          arrived: !!credit && credit.order < to.order,
        };
    }
  }
}

export default defineSuite({
  request: ({ random, n, node, nodes }) =>
    random.chance(0.75)
      ? { operation: 'transfer', coin: n, target: random.pick(nodes.filter((id) => id !== node)) }
      : { operation: 'snapshot', name: n },
  scenes: {
    busy({ nodes: [first, second], ask, wait }) {
      for (let coin = 1; coin <= 60; coin++) {
        ask(first!, { operation: 'transfer', coin, target: second! });
        if (coin === 5) ask(first!, { operation: 'snapshot', name: 1 });
        wait(100);
      }
    },
  },
  always: {
    prompt({ scene, outputs }) {
      const late = scene && outputs.find(({ output, at }) => output === 'record' && at > 2_000);
      return late && say`Node ${late.node} recorded the snapshot only ${late}.`;
    },
    consistent(history) {
      for (const { name, sent, to, left, arrived } of crossings(history))
        if (arrived && !left)
          return say`Snapshot ${name} has coin ${sent.coin} twice: it left after the sender's record ${sent}, and came before the record ${to}.`;
    },
  },
  eventually: {
    channels(history) {
      for (const { name, sent, to, left, arrived } of crossings(history)) {
        const listed = history.outputs.filter(
          (o) => o.output === 'inTransit' && o.name === name && o.coin === sent.coin,
        ).length;
        if (listed !== (left && !arrived ? 1 : 0))
          return say`Snapshot ${name}, recorded ${to}, lists coin ${sent.coin}, sent ${sent}, ${listed} times.`;
      }
    },
    'all-record'({ requests, outputs, nodes }) {
      for (const start of requests)
        for (const node of nodes)
          if (
            start.operation === 'snapshot' &&
            outputs.filter((o) => o.output === 'record' && o.name === start.name && o.node === node).length !== 1
          )
            return say`Node ${node} did not record the snapshot begun ${start} exactly once.`;
    },
    credited({ requests, outputs }) {
      for (const sent of requests)
        if (
          sent.operation === 'transfer' &&
          outputs.filter((o) => o.output === 'credit' && o.coin === sent.coin && o.node === sent.target).length !== 1
        )
          return say`Coin ${sent.coin}, sent ${sent}, did not arrive exactly once.`;
    },
  },
});
