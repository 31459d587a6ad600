/** The words of the Raft log kata. */
import { networkRemarks, usualDelayMs } from '#content/families/cluster/words/network.ts';
import { clusterTable, clusterTableNote, keptColumn } from '#content/families/cluster/words/table.ts';
import type { KataWords } from '#content/words/kata-words.ts';
import { lanesOf } from '#content/words/lanes.ts';
import { inLine, member, sameState } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { TraceTable } from '#content/words/tables.ts';
import { takesDown } from '#contract/verdict/faults.ts';
import { brokenLogs } from './broken.ts';
import { isMinor, logEvent } from './events.ts';
import { logMessage } from './messages.ts';
import { isStandIn, logInShort, votesBehind } from './replica.ts';
import { logsOf, logState } from './state.ts';

export const words: KataWords = {
  laneNoun: 'Node',
  laneName: (trace, lane) => (isStandIn(trace, lane) ? `Judge’s node ${trace.ids?.[lane] ?? lane}` : undefined),
  laneInText: (name) => name.replace('Judge’s ', ''),
  time: 'milliseconds',
  // Only the judge writes the ledger, so an election's node cannot pass for a replica.
  recognises: ({ events }) => Array.isArray(member(events[0]?.ledger?.disk, 'log')),
  tell: (scene) => ({
    event: (index) => logEvent(scene, index),
    message: logMessage,
    breach: (rule) => (Object.hasOwn(brokenLogs, rule) ? brokenLogs[rule]! : null),
    remarks: networkRemarks(scene.trace, scene.names),
  }),
  unseenCauses: votesBehind,
  isMinor,
  state: logState,
  tabledFields: ['state', 'currentTerm', 'commitIndex', 'log'],
  logs: logsOf,
  table,
  tableNote(scene) {
    const standIns = lanesOf(scene.trace).filter((lane) => isStandIn(scene.trace, lane));
    return `In a log, 2b is “b” of term 2. ${clusterTableNote(scene, table(scene), standIns)}`.trimEnd();
  },
  folding: {
    isIdle: ({ kind, state, ledger }, earlier) =>
      (kind === 'receive' || ledger?.call === 'tick') && sameState(state, earlier.state),
    // A refusal and the request after it stay in sight.
    leastFolded: 10,
    inWords: ({ length }) => `${length} events, same logs`,
  },
  endsAtViolation: true,
  diagram: {
    laneLook: ({ state }) => (state.state === 'Leader' ? 'thick' : 'plain'),
    tone: (_, { type, body }) => (type === 'AppendEntries' ? 'plain' : member(body, 'success') ? 'grant' : 'refuse'),
    lateAfter: () => usualDelayMs,
    numberedNouns: ['node', 'term'],
    hasLongOutcomes: true,
    legend: { thick: 'leader' },
  },
};

function table(scene: Scene): TraceTable {
  return clusterTable(scene, logMessage, [
    keptColumn('Term', 'currentTerm', (term) => inLine(term, 8), 0),
    keptColumn('Log', 'log', logInShort, []),
    {
      head: 'Commit',
      kind: 'value',
      cell: ({ kind, state }) => ({ text: takesDown(kind) ? '–' : inLine(state.commitIndex, 8) }),
    },
  ]);
}
