/** Who may lead, for how long, and with which token. */
import { duration } from '#content/words/time.ts';
import { finding } from '#grader/check/finding.ts';
import { limits } from '../../world/limits.ts';
import type { Books } from '../books/book-entries.ts';
import { deadline, Name, name, seconds, when, type ElectionRule } from './rule.ts';

const someoneLed = ({ reigns }: Books): boolean => reigns.length > 0;
const leadChangedHands = ({ reigns }: Books): boolean => reigns.some(({ run }) => run !== reigns[0]!.run);

export const oneLeader: ElectionRule = {
  id: 'one-leader',
  title: 'Two nodes never lead at once',
  explanation:
    'Two leaders would both do the work that must be done once. A node that is paused cannot help believing that it leads, which is why its writes carry a token. A node that is running has no such excuse.',
  harm: true,
  source: 'The contract: `lead` and `follow`',
  reached: leadChangedHands,
  check(books) {
    if (!books.overlap) return null;
    const { first, second, resumed } = books.overlap;
    if (!resumed)
      return finding`${Name(first.run)} took the lead ${when(first.began)}, and still led when ${name(second.run)} took it ${when(second.began)}.`;
    const other = resumed.reign === first ? second : first;
    const late = deadline(books, resumed.reign.run, resumed.at);
    return finding`${Name(other.run)} took the lead ${when(other.began)}. ${Name(resumed.reign.run)} resumed from a pause ${when(resumed.moment)}, and still led ${when(late)}, more than ${limits.graceMs} ms later.`;
  },
};

export const stepsDownInTime: ElectionRule = {
  id: 'steps-down-in-time',
  title: 'A leader steps down before its lease or session can have ended',
  explanation:
    'Nobody tells a leader in time that it has been replaced: the news may be slow, or never come. So it must know from its own clock how long it is safe, counted from before it sent the request that the service answered.',
  source: 'Gray & Cheriton 1989, §2; Burrows 2006, §2.8',
  reached: (books) => someoneLed(books) && books.election.outages.length > 0,
  check(books) {
    const reign = books.reigns.find(({ overstay }) => overstay);
    if (!reign?.overstay) return null;
    const { run, began, overstay } = reign;
    const { proof, at } = overstay;
    const { service, hold, claim } = books.election.on.words;
    if (!proof)
      return finding`${Name(run)} took the lead ${when(began)}, but since it started, no answer had proved the ${hold} of its ${claim} alive.`;
    const act = at === began.at ? 'took the lead' : 'still led';
    const late = at === began.at ? began : deadline(books, run, at);
    const [until, lasts] = [duration(proof.until), seconds(proof.until - proof.since.at)];
    if (!proof.answered && proof.since.event < run.started.event)
      return finding`${Name(run)} had a ${claim} only in the ${hold} from before its restart, which last reached ${service} ${when(proof.since)} and was safe until ${until}. It ${act} ${when(late)}.`;
    if (!proof.answered)
      return finding`${Name(run)} last reached ${service} ${when(proof.since)}, so its ${hold} was safe for ${lasts}, until ${until}. It ${act} ${when(late)}.`;
    return finding`${Name(run)} sent the last request that proved its ${hold} alive ${when(proof.since)}, and got the answer ${when(proof.answered)}. The ${lasts} count from the sending, so they were over at ${until}. It ${act} ${when(late)}.`;
  },
};

export const leadsWithAClaim: ElectionRule = {
  id: 'leads-with-a-claim',
  title: 'A node leads only with a live key or znode of its own',
  explanation:
    'The others know of a leader only through what it holds in the service. Without that, nothing stops one of them from leading too. A candidate’s own claim can expire while it waits, so it must check that as well as its rivals’.',
  source: 'The contract: `lead`',
  reached: someoneLed,
  check(books) {
    const reign = books.reigns.find(({ claimed }) => !claimed);
    if (!reign) return null;
    const { run, began } = reign;
    const { service, hold, claim } = books.election.on.words;
    const stocks = books.stocks[run.client]!.filter(({ event }) => event < began.event);
    const had = stocks.findLastIndex(({ claims }) => claims.length > 0);
    const gone = stocks[had + 1];
    if (had >= 0 && gone)
      return finding`${Name(run)} took the lead ${when(began)}, although it no longer had a ${claim} (its last one went ${when({ ...gone, by: began.by })}).`;
    return finding`${Name(run)} took the lead ${when(began)}, but ${service} had no ${claim} of its own in the election that belonged to a ${hold} of its own.`;
  },
};

export const tokensRise: ElectionRule = {
  id: 'tokens-rise',
  title: 'Each new leader has a greater token',
  explanation:
    'The resource tells a stale leader from the current one only by their tokens. If a new token is smaller, the resource refuses the rightful leader. If it is the same, the resource also accepts the stale one.',
  harm: true,
  source: 'Burrows 2006, §2.4; Kleppmann 2016, “How to do distributed locking”',
  reached: leadChangedHands,
  check({ reigns }) {
    for (const [index, { run, token, began }] of reigns.entries()) {
      const earlier = reigns
        .slice(0, index)
        .findLast((one) => one.token > token || (one.token === token && one.run !== run));
      if (!earlier) continue;
      const who = earlier.run.client !== run.client ? name(run) : earlier.run === run ? 'it' : 'after a restart it';
      return finding`${Name(earlier.run)} led with token ${earlier.token} ${when(earlier.began)}, and ${who} led with ${token === earlier.token ? 'the same token' : `token ${token}`} ${when(began)}.`;
    }
    return null;
  },
};

export const leadOnce: ElectionRule = {
  id: 'lead-once',
  title: 'A leader keeps its token',
  explanation:
    'A token stands for one unbroken time as leader. If it changes, the node either lost its claim without stepping down, or took its token from something that moves.',
  source: 'The contract: `lead`',
  reached: someoneLed,
  check({ reigns }) {
    const reign = reigns.find(({ again }) => again);
    if (!reign?.again) return null;
    const { run, token, began, again } = reign;
    return finding`${Name(run)} led with token ${token} ${when(began)}. Without stepping down, it led with token ${again.token} ${when(again)}.`;
  },
};

export const followsBeforeItLetsGo: ElectionRule = {
  id: 'follows-before-it-lets-go',
  title: 'A leader steps down before it lets go',
  explanation:
    'The next candidate may win as soon as the release takes effect, which can be long before its answer arrives. A leader that waits for the answer leads beside its successor.',
  source: 'The contract: `stop`',
  reached: ({ reigns }) => reigns.some(({ run }) => run.stopped),
  check({ reigns, election }) {
    const reign = reigns.find(({ letGo }) => letGo);
    if (!reign?.letGo) return null;
    const { sent, applied } = reign.letGo;
    return finding`${Name(reign.run)} asked to let go of its ${election.on.words.claim} ${when(sent)}, and still led when that took effect ${when({ ...applied, by: sent.by })}.`;
  },
};
