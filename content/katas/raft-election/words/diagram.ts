/** How the diagram draws an election: roles as lanes, votes as tones, and a ring on each other leader of a term. */
import { usualDelayMs } from '#content/families/cluster/words/network.ts';
import type { DiagramWords, LaneLook, Rivals } from '#content/words/diagram-words.ts';
import { lanesOf } from '#content/words/lanes.ts';
import { member } from '#content/words/reading.ts';
import { takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { termOf } from './messages.ts';

export const electionDiagram: Partial<DiagramWords> = {
  laneLook,
  tone: (_, { body }) => {
    const answer = member(body, 'voteGranted') ?? member(body, 'success');
    return typeof answer !== 'boolean' ? 'plain' : answer ? 'grant' : 'refuse';
  },
  lateAfter: () => usualDelayMs,
  requestAmong,
  rivals: otherLeaders,
  numberedNouns: ['node', 'term', 'leader'],
  hasLongOutcomes: true,
  legend: { dashed: 'candidate', thick: 'leader', rival: 'the other leader' },
};

/** Accepts a role in any case, and under the name `role`, so that a malformed state is still drawn as intended. */
function roleOf({ state }: TraceEvent): string {
  const role = state.state ?? state.role;
  return typeof role === 'string' ? role.toLowerCase() : '';
}

function laneLook(event: TraceEvent): LaneLook {
  const role = roleOf(event);
  return role === 'leader' ? 'thick' : role === 'candidate' ? 'dashed' : 'plain';
}

/** The latest request of the reply's type, preferring one of the same term. */
function requestAmong(reply: TraceMessage, sent: readonly TraceMessage[]): number {
  const isAnswered = ({ type = '' }: TraceMessage): boolean => reply.type === `${type}Reply`;
  const inTerm = sent.findLastIndex((request) => isAnswered(request) && termOf(request) === termOf(reply));
  return inTerm >= 0 ? inTerm : sent.findLastIndex(isAnswered);
}

/** The nodes that already lead the term which the violating node leads. */
function otherLeaders(trace: Trace, broken: number): Rivals {
  const winner = trace.events[broken]!;
  const term = winner.state.currentTerm;
  const isRival = (lane: number): boolean => {
    const last = trace.events.findLast(({ node }, index) => node === lane && index < broken);
    return (
      lane !== winner.node &&
      last !== undefined &&
      !takesDown(last.kind) &&
      roleOf(last) === 'leader' &&
      last.state.currentTerm === term
    );
  };
  return {
    lanes: roleOf(winner) === 'leader' ? lanesOf(trace).filter(isRival) : [],
    labels: [`still leader of term ${typeof term === 'number' ? term : '–'}`, 'still leader'],
  };
}
