/** Words for a node's events, derived from its state before and after, and from what it sent. */
import { clusterEvent, said } from '#content/families/cluster/words/events.ts';
import { enumerated } from '#content/words/reading.ts';
import { before } from '#content/words/scene.ts';
import type { EventWords } from '#content/words/telling.ts';
import { purposeOf, termOf } from './messages.ts';
import { selfOf, sentTo, standsAs, standsInShort, won, type Moment } from './moment.ts';
import { diskOf, isCutShort, unsaved } from './node-state.ts';
import { changeInShort, changes, leads, receives } from './receives.ts';

export function electionEvent(moment: Moment): EventWords {
  const words = clusterEvent(moment, { starts, restarts, goesDown, receives, acts });
  if (isCutShort(moment.event)) return savesHalf(moment, words.action);
  const due = postponedUntil(moment);
  if (due !== null) {
    const reset = `resets timer to ${Math.round(due)} ms`;
    const outcome = words.label.length > 0 ? `${words.outcome}; ${reset}` : reset;
    return said(words.action, outcome, [reset, ...words.label.slice(0, 1)], 'resets timer');
  }
  // A cited event always gets a label, even if it changed nothing.
  if (words.label.length > 0 || !moment.scene.cited.has(moment.index)) return words;
  return { ...words, ...unchanged(moment) };
}

/**
 * If an election came too late: the time to which a cited message moved the node's only timer. The sentence cites the
 * last rightful reset first and the missed deadline last, so only events between them count.
 */
function postponedUntil({ scene, index, event }: Moment): number | null {
  if (scene.rule !== 'election-not-late' || event.kind !== 'receive') return null;
  if (!scene.causes.slice(1, -1).includes(index)) return null;
  const earlier = before(scene, index)?.timers;
  const now = event.timers;
  return earlier?.length === 1 && now?.length === 1 && now[0]! > earlier[0]! ? now[0]! : null;
}

/** A heartbeat that changes nothing else still restarts a timer. */
function unchanged({ scene, event, was, is }: Moment): Pick<EventWords, 'label' | 'brief'> {
  const { message } = event;
  const isHeard = message && purposeOf(message) === 'beats' && termOf(message) === is.term && is.role === 'follower';
  if (event.kind === 'receive' && isHeard) {
    const hears = `hears leader ${scene.names.id(message.from)}`;
    return { label: [hears, `in term ${is.term}`], brief: hears };
  }
  const brief = standsInShort(is);
  return { label: [was ? `still ${brief}` : standsAs(is)], brief };
}

const acts = (moment: Moment): EventWords =>
  moment.event.kind === 'timer' ? timerFires(moment) : said('Acts', changes(moment).join(', '));

function voteOf(moment: Moment): string {
  const { vote } = moment.is;
  if (typeof vote !== 'number') return 'no vote';
  return vote === selfOf(moment) ? 'a vote for itself' : `a vote for node ${vote}`;
}

function starts(moment: Moment): EventWords {
  const { is } = moment;
  const fresh = is.role === 'follower' && is.term === 0 && typeof is.vote !== 'number';
  const outcome = `${standsAs(is)}, ${voteOf(moment)}`;
  return fresh ? said('Starts', outcome) : said('Starts', outcome, ['starts', standsAs(is)], standsInShort(is));
}

function timerFires(moment: Moment): EventWords {
  const { was, is, scene } = moment;
  if (won(moment)) return leads(moment, is.term === was?.term ? 'A timer fires' : 'Election timer fires');
  const changed = changes(moment);
  if (is.role === 'candidate' && is.term !== was?.term) {
    const own = is.vote === selfOf(moment) ? 'votes for itself' : voteOf(moment);
    const label = scene.cited.has(moment.index) ? [standsAs(is), own] : ['timer fires', standsAs(is)];
    return said('Election timer fires', `${standsAs(is)}, ${own}`, label, standsInShort(is));
  }
  if (sentTo(moment, 'asks').length > 0)
    return said('A timer fires', `asks ${enumerated(sentTo(moment, 'asks'))} again`, ['asks again'], 'asks again');
  const to = sentTo(moment, 'beats');
  if (to.length > 0)
    return said(
      'Heartbeat timer fires',
      [`sends heartbeats to ${enumerated(to)}`, ...changed].join(', '),
      changed,
      changeInShort(moment),
    );
  const label = changed.length > 0 ? ['timer fires', changed.join(', ')] : [];
  return said('A timer fires', changed.join(', '), label, changeInShort(moment));
}

/** An event that a crash cut short shows only what the node had saved by then. */
function savesHalf(moment: Moment, action: string): EventWords {
  const label = [`saves term ${moment.is.term ?? '–'} with`, voteOf(moment)];
  return said(action, label.join(' '), label, 'first save');
}

function goesDown({ scene, index, event }: Moment, action: string, label: string): EventWords {
  const lost = unsaved(event);
  if (isCutShort(before(scene, index)))
    return said(action, 'memory lost, before its next save', [`${label} before`, 'its next save'], label);
  if (lost.term)
    return said(action, 'memory lost; its term was not on disk', [`${label}, term unsaved`], 'term unsaved');
  if (lost.vote)
    return said(action, 'memory lost; its vote was not on disk', [`${label}, vote unsaved`], 'vote unsaved');
  return said(action, 'memory lost', [label], label);
}

function restarts({ was, is, event }: Moment): EventWords {
  const holds = `term ${is.term ?? '–'}, ${typeof is.vote === 'number' ? `vote for ${is.vote}` : 'no vote'}`;
  const disk = diskOf(event);
  if (disk?.term != null && is.term !== null && is.term < disk.term) {
    const label = [`restarts in term ${is.term},`, `its disk has term ${disk.term}`];
    return said('Restarts', `${holds}, though its disk has term ${disk.term}`, label, 'term not loaded');
  }
  const ignored = disk !== null && typeof disk.vote === 'number' && disk.vote !== is.vote;
  if (ignored)
    return said(
      'Restarts',
      `${holds}, though its disk has a vote`,
      ['restarts, ignoring the', `vote on disk: ${disk.vote as number}`],
      'vote forgotten',
    );
  const forgets = typeof was?.vote === 'number' && typeof is.vote !== 'number';
  return said('Restarts from disk', holds, ['restarts from disk:', holds], forgets ? 'vote forgotten' : 'restarts');
}
