import { answered, defineSuite, type History, say } from 'quorum-dojo/kit';

const decisions = ({ outputs, replies }: History) => [
  ...outputs.map((event) => ({ event, txn: event.txn, committed: event.committed })),
  ...replies
    .filter(({ request }) => request.operation === 'commit')
    .map((event) => ({ event, txn: event.request.txn, committed: event.value })),
];

const vetoes = ({ replies }: History) => replies.filter(({ request }) => request.operation === 'veto');

export default defineSuite({
  request({ random, earlier }) {
    const started = earlier.filter(({ operation }) => operation === 'commit').length;
    if (random.chance(0.6)) return { operation: 'commit', txn: started + 1 };
    return { operation: 'veto', txn: Math.max(1, started + random.between(0, 1)) };
  },
  scenes: {
    recovery({ nodes, ask, wait, crash, restart }) {
      for (const node of nodes) crash(node);
      for (const node of nodes) restart(node);
      wait(1_000);
      for (const [txn, node] of nodes.entries()) ask(node, { operation: 'commit', txn });
    },
  },
  always: {
    agreement(history) {
      const all = decisions(history);
      for (const yes of all.filter(({ committed }) => committed)) {
        const no = all.find(({ txn, committed }) => txn === yes.txn && !committed);
        if (no)
          return say`Node ${yes.event.node} committed ${yes.txn} ${yes.event}, but node ${no.event.node} aborted it ${no.event}.`;
      }
    },
    'veto-holds'(history) {
      for (const veto of vetoes(history).filter(({ value }) => value)) {
        const yes = decisions(history).find(({ txn, committed }) => txn === veto.request.txn && committed);
        if (yes)
          return say`Node ${veto.node} accepted a veto of ${yes.txn} ${veto}, but node ${yes.event.node} committed it ${yes.event}.`;
      }
    },
    'veto-heard'(history) {
      for (const veto of vetoes(history).filter(({ value }) => !value)) {
        const commit = history.requests.find(
          ({ operation, txn }) => operation === 'commit' && txn === veto.request.txn,
        );
        if (!commit || commit.order > veto.order)
          return say`Node ${veto.node} refused a veto ${veto}, before anybody asked to commit.`;
      }
    },
    commits(history) {
      if (history.faults.length > 0 && !history.scene) return;
      for (const { txn, committed, event } of decisions(history))
        if (!committed && !history.requests.some((one) => one.operation === 'veto' && one.txn === txn))
          return say`Node ${event.node} aborted ${txn} ${event} for no reason.`;
    },
  },
  eventually: {
    'all-decide'(history) {
      for (const { txn, event } of decisions(history))
        for (const node of history.survivors)
          if (!history.outputs.some((output) => output.node === node && output.txn === txn))
            return say`Node ${event.node} decided ${txn} ${event}, but node ${node} never did.`;
    },
    answered,
  },
});
