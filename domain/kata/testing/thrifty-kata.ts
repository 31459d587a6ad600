/** The zebra census with two goals, which are budgets in a scene of 32 nodes. Its only fault is loss. */
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { zebraFolder } from './own-kata.ts';

const scene = `scenes: {
    herd({ nodes, ask, wait }) {
      for (const node of nodes) {
        ask(node, { operation: 'add', amount: 1 });
        wait(20);
      }
    },
  },
  always: {`;

/** Its gossip may be a few times as frequent, but not six times. */
export function thriftyFolder(): FolderFiles {
  const plain = zebraFolder();
  const gossip = plain
    .get('solutions/gossip.ts')!
    .replace(/.*disk\.save.*\n/, '')
    .replace('environment.disk.load() ?? {}', '{}');
  const budget = { scene: 'herd', fromMs: 0 };
  const folder = zebraFolder(
    {
      faults: ['loss'],
      scenes: { herd: { title: 'Each of 32 rangers sees a zebra', nodes: 32 } },
      rules: {
        ...parseJudgedParts(plain).description.rules,
        a: {
          title: 'No ranger sends more than 700 messages',
          headline: 'A ranger sent too many messages',
          explanation: 'Radios run on batteries.',
          goal: 'Few messages',
          budget: { ...budget, cost: 'messages', per: 'node', max: 700 },
        },
        b: {
          title: 'A sighting costs at most 500,000 bytes',
          explanation: 'The link is slow.',
          goal: 'Few bytes',
          budget: { ...budget, cost: 'bytesSent', per: 'request', max: 500_000 },
        },
      },
    },
    {
      'suite.ts': plain.get('suite.ts')!.replace('always: {', scene),
      'solutions/gossip.ts': gossip,
      'solutions/eager.ts': gossip.replace('setTimer(200', 'setTimer(150'),
    },
  );
  return new Map([...folder].filter(([path]) => path !== 'mutants.json' && !path.endsWith('.js')));
}
