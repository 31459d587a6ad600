/** Tells each event from the judge's notes. A node's state is unknown, so an event that shows nothing has no outcome. */
import { clusterEvent, said } from '#content/families/cluster/words/events.ts';
import { networkRemarks } from '#content/families/cluster/words/network.ts';
import { nodesInWords } from '#content/families/cluster/words/table.ts';
import { before, type Scene } from '#content/words/scene.ts';
import type { EventWords, KataTelling } from '#content/words/telling.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { describeActions, listed, unansweredAt } from './actions.ts';
import { type Delays, delaysOf } from './delays.ts';
import { type Labels, messageLabels } from './labels.ts';
import { type Carried, carriedIn, labelMost } from './messages.ts';
import { notesOf } from './notes.ts';
import { type ClientRequest, requestsOf } from './requests.ts';
import { callText, replyText } from './values.ts';

interface Story extends Scene {
  requests: readonly ClientRequest[];
  carried: Carried;
  labels: Labels;
  delays: Delays;
}

/** The characters for one value in the list, and for a label on a phone. */
const valueMost = 64;
const briefMost = 18;

export function tell(scene: Scene): Partial<KataTelling> {
  const { trace, names } = scene;
  const carried = carriedIn(trace);
  const labels = messageLabels(trace, carried);
  const story = { ...scene, requests: requestsOf(trace), carried, labels, delays: delaysOf(trace) };
  return {
    event: (index) => eventWords(story, index),
    message: (message) => labels.inDiagram(message),
    // An event names a late message first, where it cannot be mistaken for one that the event sent.
    remarks: networkRemarks(trace, names, Infinity),
  };
}

function eventWords(story: Story, index: number): EventWords {
  const { trace, names, requests, carried, labels, delays } = story;
  const event = trace.events[index]!;
  const { request, deadline, forGood } = notesOf(event);
  const { done, ending } = describeActions(trace, requests, index, valueMost);
  const tookMs = delays.lateAt.get(index);
  const late = tookMs === undefined ? [] : [`the message took ${Math.round(tookMs)} ms`];
  const outcome = [...late, ...done, ...sends(story, event), ...ending].join('; ');
  const unanswered = (how: string): string[] => {
    const calls = unansweredAt(trace, requests, index);
    if (calls.length > 1) return [`${calls.length} requests ${how}`];
    return calls.map((call) => `${callText(trace, call, labelMost - how.length - 1)} ${how}`);
  };
  const acts = (action: string, ...first: string[]): EventWords => {
    const label = [...first, ...labelOf(trace, event, carried, labelMost)];
    // A crowded diagram would cut a brief label at a comma with a space, and so in the middle of a call.
    const brief = first[0] ?? labelOf(trace, event, carried, briefMost)[0]?.replaceAll(', ', ',');
    return said(action, outcome, inTwo(label), brief);
  };
  return clusterEvent(
    { event },
    {
      starts: () => acts('Starts'),
      restarts: () => acts('Restarts', 'restarts'),
      goesDown(_, action, label) {
        const how = forGood ? ' for good' : '';
        const earlier = before(story, index);
        const isWithin = earlier !== undefined && notesOf(earlier).cutShort;
        const [detail] = [...unanswered('cancelled'), ...(isWithin ? ['in mid-event'] : [])];
        const told = acts(action + how + (isWithin ? ' in mid-event' : ''), label + how);
        return { ...told, label: [...told.label, ...(detail ? [detail] : [])] };
      },
      receives(_, message) {
        const sender = message.from === message.to ? 'itself' : names.inText(message.from);
        return acts(`Receives ${labels.inList(message)} from ${sender}`);
      },
      acts() {
        if (deadline) return acts('Time is up', 'time is up', ...unanswered('unanswered'));
        return acts(request ? `Gets the request ${callText(trace, request, valueMost)}` : 'Timer fires');
      },
    },
  );
}

const inTwo = (lines: readonly string[]): readonly string[] =>
  lines.length > 2 ? [lines[0]!, `and ${lines.length - 1} more`] : lines;

/** What clients saw comes first. A request that is answered at once needs only its reply. */
function labelOf(trace: Trace, event: TraceEvent, carried: Carried, most: number): string[] {
  const { request, replies, outputs, saved, cutShort, unfinished } = notesOf(event);
  const isOpen = request && !replies.some(({ id }) => id === request.id);
  const seen = [
    ...(isOpen ? [callText(trace, request, most)] : []),
    ...replies.map((reply) => replyText(trace, reply, most)),
    ...outputs.map((output) => callText(trace, output, most)),
  ];
  const own = [unfinished && 'error', cutShort && 'cut short', saved !== undefined && `saves ${carried(saved)}`.trim()];
  return [...seen, ...own.filter((line) => line !== false).slice(0, Math.max(0, 2 - seen.length))];
}

/** `sends store {"v1"} to nodes 1 and 2`, and which of them are so slow that no later event tells. */
function sends({ names, labels, delays }: Story, { sent = [], node }: TraceEvent): string[] {
  const receivers = (messages: readonly TraceMessage[]): string => {
    const lanes = [...new Set(messages.map(({ to }) => to))];
    const others = lanes.filter((lane) => lane !== node);
    if (others.length === 0) return 'itself';
    return `${nodesInWords(names, others)}${others.length < lanes.length ? ', and to itself' : ''}`;
  };
  const alike = new Map<string, TraceMessage[]>();
  for (const message of sent) {
    const label = labels.inList(message);
    alike.set(label, [...(alike.get(label) ?? []), message]);
  }
  const groups = [...alike].map(([label, messages]) => `${label} to ${receivers(messages)}`);
  const slow = sent.filter(({ id }) => delays.slow.get(id) === 'flying');
  return [
    ...(groups.length > 0 ? [`sends ${listed(groups)}`] : []),
    ...(slow.length > 0
      ? [slow.length > 1 ? `its messages to ${receivers(slow)} are slow` : `its message to ${receivers(slow)} is slow`]
      : []),
  ];
}
