import { defineSuite, type History, say } from 'quorum-dojo/kit';

const latest = ({ outputs }: History, node: number, target: number) =>
  outputs.findLast((output) => output.node === node && output.target === target);

export default defineSuite({
  scenes: {
    'late-crash'({ nodes, wait, crash }) {
      wait(40_000);
      crash(nodes[0]!);
    },
    flaky({ nodes, wait, slow, heal }) {
      for (let second = 0; second < 60; second++) {
        wait(500);
        slow(500, nodes.slice(0, 1));
        wait(500);
        heal();
      }
    },
  },
  always: {
    patient({ faults, crashes, outputs }) {
      if (faults.some((fault) => fault !== 'crashes' && fault !== 'clocks')) return;
      const wrong = outputs.find(
        ({ output, target, order }) =>
          output === 'suspect' && !crashes.some((crash) => crash.node === target && crash.order < order),
      );
      return wrong && say`Node ${wrong.node} suspected the healthy node ${wrong.target} ${wrong}.`;
    },
    learns({ scene, outputs }) {
      const late = scene === 'flaky' && outputs.find(({ at, output }) => at > 45_000 && output === 'suspect');
      return late && say`Node ${late.node} still suspected node ${late.target} ${late}.`;
    },
  },
  eventually: {
    complete(history) {
      for (const crash of history.crashes)
        for (const node of history.survivors)
          if (latest(history, node, crash.node)?.output !== 'suspect')
            return say`Node ${crash.node} crashed ${crash}, but node ${node} still trusts it.`;
    },
    accurate(history) {
      for (const node of history.survivors)
        for (const target of history.survivors) {
          const last = latest(history, node, target);
          if (!last && target !== node) return say`Node ${node} never trusted node ${target}.`;
          if (last?.output === 'suspect')
            return say`Node ${node} suspected node ${target} ${last}, and never took it back.`;
        }
    },
    quick(history) {
      if (history.faults.some((fault) => fault !== 'crashes')) return;
      for (const crash of history.crashes)
        for (const node of history.survivors) {
          const last = latest(history, node, crash.node);
          if (last && last.at > crash.at + 1_000)
            return say`Node ${crash.node} crashed ${crash}, and node ${node} noticed only ${last}.`;
        }
    },
  },
});
