/** Facts about which values nodes keep, in memory and on disk. */
import { type Finding, finding } from '#grader/check/finding.ts';
import { findRounds } from './rounds.ts';
import {
  firstFound,
  holds,
  lacks,
  messageName,
  oncePerTimeline,
  shown,
  type Content,
  type Fact,
  type Request,
  type Timeline,
  type Value,
} from './timeline.ts';
import { findStores, findVersion, findVersions, hasRisen, initial, withVersion } from './versions.ts';

/** An event that shows what a node holds. `values` is empty if it shows a null in their place. */
interface Showing extends Content {
  node: number;
  event: number;
  values: Value[];
  /** "answered “query” with". */
  did: string;
}

const showsOneOrNone = ({ values, text }: Showing): boolean =>
  values.length === 1 || (values.length === 0 && /\bnull\b/.test(text));

/** The answered requests that brought no value of their own, each with its reply. */
const findReads = (timeline: Timeline): { request: Request; showing: Showing }[] =>
  timeline.requests.flatMap((request) => {
    const { node, call, endedIn, reply } = request;
    if (!reply || timeline.values.some((value) => value.request === request)) return [];
    const content = { body: reply.value, text: JSON.stringify(reply.value) };
    const showing = {
      ...content,
      node,
      event: endedIn,
      values: timeline.valuesIn(content),
      did: `answered ${call} with`,
    };
    return showsOneOrNone(showing) ? { request, showing } : [];
  });

/** A node's saves, its answers to questions that bring it nothing to keep, and the replies that it gives at once. */
function findShowings(timeline: Timeline): Showing[] {
  const stores = new Set(timeline.values.flatMap((value) => findStores(timeline, value)));
  const answers = timeline.messages.flatMap(({ question, from, sentIn, body }) =>
    question && !stores.has(question)
      ? { body, text: JSON.stringify(body), node: from, event: sentIn, did: `answered ${messageName(question)} with` }
      : [],
  );
  const saves = timeline.saves.map((save) => ({ ...save, event: save.savedIn, did: 'saved' }));
  const replies = findReads(timeline).flatMap(({ request, showing }) =>
    request.askedIn === request.endedIn ? showing : [],
  );
  return [...answers, ...saves, ...replies]
    .map((showing) => ({ ...showing, values: timeline.valuesIn(showing) }))
    .filter(showsOneOrNone)
    .sort((one, other) => one.event - other.event);
}

/** A node was given `passedOver`, and then showed `kept`, or no value. */
interface Choice {
  node: number;
  passedOver: Value;
  kept: Value | undefined;
  sentence: () => Finding;
}

/** How a node came by a value. */
interface Source {
  event: number;
  /** "got "v1"". */
  words: string;
}

const findChoices = oncePerTimeline((timeline: Timeline): Choice[] => {
  const showings = findShowings(timeline);
  const rounds = findRounds(timeline);
  return timeline.values.flatMap((value) => {
    const choice = (source: Source, showing: Showing): Choice | undefined => {
      const { node, event, did, values } = showing;
      if (!lacks(showing, value) || timeline.crashBetween(node, source.event, event)) return undefined;
      const [kept] = values;
      const sentence = (): Finding =>
        finding`${timeline.capitalised(node)} ${source.words} ${timeline.at(source.event)}, but ${did} ${withVersion(timeline, showing, kept ?? initial)} ${timeline.at(event)}.`;
      return { node, passedOver: value, kept, sentence };
    };
    const kept = findCopies(timeline, value);
    const ofReplicas = kept.flatMap(({ node, ...source }) =>
      firstFound(showings, (one) => (one.node === node && one.event >= source.event ? choice(source, one) : undefined)),
    );
    // A reader chooses among the answers to its first round, and its own copy if it does not ask itself.
    const ofReaders = findReads(timeline).flatMap(({ request, showing }) => {
      const [first, second] = rounds.filter(({ requests }) => requests.includes(request));
      if (!first) return [];
      const answer = timeline
        .receipts(request.node, first.begunIn, second?.begunIn ?? request.endedIn)
        .find(({ message }) => first.questions.includes(message.question!) && holds(message, value));
      if (answer)
        return choice({ event: answer.event, words: `got ${withVersion(timeline, answer.message, value)}` }, showing);
      const own = kept.find(({ node, event }) => node === request.node && event < request.askedIn);
      return own && first.questions.every(({ to }) => to !== request.node) ? choice(own, showing) : [];
    });
    return [...ofReplicas, ...ofReaders].filter((one) => one !== undefined);
  });
});

/** Each time that a node was asked to keep the value, or saved it. A lone node must also keep what it confirms. */
function findCopies(timeline: Timeline, value: Value): (Source & { node: number })[] {
  const { node, call, endedIn, reply } = value.request;
  const stored = findStores(timeline, value).flatMap((store) =>
    store.receivedIn
      .slice(0, 1)
      .map((event) => ({ node: store.to, event, words: `got ${withVersion(timeline, store, value)}` })),
  );
  const saved = timeline.saves
    .filter((save) => holds(save, value))
    .map((save) => ({ node: save.node, event: save.savedIn, words: `saved ${withVersion(timeline, save, value)}` }));
  const confirmed = timeline.size === 1 && reply ? [{ node, event: endedIn, words: `answered ${call}` }] : [];
  return [...stored, ...saved, ...confirmed];
}

/** Whether clients can tell that `value` is the older, because a reply showed it before the other's request came. */
const isOlder = (timeline: Timeline, value: Value, other: Value): boolean =>
  timeline.requests.some(
    (request) =>
      request.reply &&
      request.endedIn < other.request.askedIn &&
      (request === value.request || JSON.stringify(request.reply.value) === value.text),
  );

const seenBefore = (older: Value, { request }: Value): string =>
  `A client had seen ${older.text} take effect before ${request.call} began.`;

/** The node that kept the older value was right by the versions, so the mistake is the later writer's. */
export const lowVersion: Fact = (timeline) =>
  firstFound(findChoices(timeline), ({ kept, passedOver }) => {
    if (!kept || !isOlder(timeline, kept, passedOver)) return undefined;
    const sent = findVersions(
      timeline,
      (first, second) => first.value === kept && second.value === passedOver && !hasRisen(first, second),
    );
    return sent && finding`${sent} ${seenBefore(kept, passedOver)}`;
  });

export const keptOlder: Fact = (timeline) => {
  const found = findChoices(timeline).find(({ kept, passedOver }) => !kept || isOlder(timeline, kept, passedOver));
  if (!found?.kept) return found?.sentence();
  return finding`${found.sentence()} ${seenBefore(found.kept, found.passedOver)}`;
};

export const keptDifferent: Fact = (timeline) => {
  const choices = findChoices(timeline);
  return firstFound(choices, (one) => {
    const opposite = choices.find(({ kept, passedOver }) => kept === one.passedOver && passedOver === one.kept);
    return opposite && finding`${one.sentence()} ${opposite.sentence()}`;
  });
};

/** Each crash from which a node came back, with what its disk held then. */
const findRestarts = (timeline: Timeline) =>
  timeline.turns.flatMap(({ kind, node, event }) => {
    if (kind !== 'restart') return [];
    const crash = timeline.turns.findLast((turn) => turn.kind === 'crash' && turn.node === node && turn.event < event)!;
    const disk = timeline.saves.findLast((save) => save.node === node && save.savedIn < event);
    return { node, restartedIn: event, crashedIn: crash.event, disk };
  });

/** A node passes a value on, or acknowledges it, and then loses it in a crash. */
export const unsaved: Fact = (timeline) =>
  firstFound(findRestarts(timeline), ({ node, crashedIn, disk }) =>
    firstFound(timeline.values.toReversed(), (value) => {
      // The disk may hold a newer value instead.
      if (disk && (!lacks(disk, value) || timeline.valuesIn(disk).some((one) => !isOlder(timeline, one, value))))
        return undefined;
      const stores = findStores(timeline, value);
      const promise = timeline.messages.findLast(
        (one) =>
          one.from === node &&
          one.sentIn < crashedIn &&
          one.question &&
          (stores.includes(one.question) || holds(one, value)),
      );
      const reply = timeline.requests.findLast(
        (one) =>
          one.node === node &&
          one.reply &&
          one.endedIn < crashedIn &&
          (one === value.request || JSON.stringify(one.reply.value) === value.text),
      );
      if (!promise && !reply) return undefined;
      const did = promise
        ? finding`sent ${messageName(promise)} for ${value.text} ${timeline.at(promise.sentIn)}`
        : finding`answered ${reply!.call} ${timeline.at(reply!.endedIn)}`;
      const sentence = finding`${timeline.capitalised(node)} ${did}. It crashed ${timeline.at(crashedIn)}, and its disk lacked ${value.text}.`;
      return { ...sentence, by: promise?.letter.flight ?? reply!.reply!.entry };
    }),
  );

/** Like `unsaved`, but for any state: the last thing that a node did before its crash, it did without saving. */
export const actedWithoutSaving: Fact = (timeline) =>
  firstFound(findRestarts(timeline), ({ node, crashedIn, disk }) =>
    firstFound(timeline.turns.slice((disk?.savedIn ?? -1) + 1, crashedIn).reverse(), ({ node: own, event, sent }) => {
      if (own !== node || timeline.crashBetween(node, event, crashedIn)) return undefined;
      const received = timeline.received(event);
      const got = received ? messageName(received) : timeline.requests.find(({ askedIn }) => askedIn === event)?.call;
      const report = [...timeline.outputs, ...timeline.requests.flatMap(({ reply }) => reply ?? [])].find(
        ({ entry }) => entry.event === event,
      );
      const [flight] = sent;
      if (got === undefined || !(flight ?? report)) return undefined;
      const did = flight ? `sent ${messageName(timeline.messages[flight.id]!)}` : 'reported a result';
      const acted = finding`${timeline.capitalised(node)} got ${got} ${timeline.at(event)}, and ${did}.`;
      return {
        ...finding`${acted} It crashed ${timeline.at(crashedIn)}, and had saved nothing since.`,
        by: flight ?? report!.entry,
      };
    }),
  );

/** A node's disk holds a value, but after its restart the node shows none, an older one, or another version. */
export const notRestored: Fact = (timeline) => {
  const showings = findShowings(timeline);
  return firstFound(findRestarts(timeline), ({ node, restartedIn, disk }) => {
    const [value] = disk ? timeline.valuesIn(disk) : [];
    if (!disk || !value) return undefined;
    const versions = timeline.messages
      .filter(({ sentIn }) => sentIn < restartedIn)
      .map((one) => findVersion(timeline, one, value))
      .filter((one) => one !== undefined);
    const isWrong = (showing: Showing): boolean => {
      const [kept] = showing.values;
      if (kept !== value) return kept === undefined || isOlder(timeline, kept, value);
      const version = findVersion(timeline, showing, value);
      const alike = versions.filter((one) => Object.keys(one).join() === Object.keys(version ?? {}).join());
      return alike.length > 0 && alike.every((one) => JSON.stringify(one) !== JSON.stringify(version));
    };
    const showing = showings.find((one) => one.node === node && one.event >= restartedIn && isWrong(one));
    if (!showing) return undefined;
    const [kept] = showing.values;
    const restarted = finding`${timeline.capitalised(node)} restarted ${timeline.at(restartedIn)} with ${shown(disk.body)} on its disk`;
    return finding`${restarted}, but ${showing.did} ${withVersion(timeline, showing, kept ?? initial)} ${timeline.at(showing.event)}.`;
  });
};
