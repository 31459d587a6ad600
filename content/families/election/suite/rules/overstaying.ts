/** That a leader has a claim, and goes before that claim can. */
import { duration } from '#content/words/time.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import type { Words } from '../../world/coordination.ts';
import type { Books, Moment, Proof, Reign } from '../books/book-entries.ts';
import { trafficOf, isBy, tenuresOf } from '../books/looking-back.ts';
import { actedOn, callText, callTold } from './calls-told.ts';
import { claimText, lossTold } from './claims-told.ts';
import { trespassAt } from './conduct.ts';
import { leadsOnAfterStop } from './leaving.ts';
import { type Breach, deadline, type ElectionRule, firstOf, joined, Name, seconds, when } from './rule.ts';

export const stepsDownInTime = ({ service, hold }: Words): ElectionRule => ({
  id: 'steps-down-in-time',
  title: `A leader steps down before its ${hold} can have ended`,
  headline: `A node led when its ${hold} may have ended`,
  explanation: `Nobody tells a leader in time that it has been replaced: the news may be slow, or never come. So it must step down once it cannot be sure of its ${hold}. An answer from ${service} is a proof that counts from when the request was sent.`,
  source: 'Gray & Cheriton 1989, §2; Burrows 2006, §2.8',
  reached: ({ reigns, election }) => reigns.length > 0 && election.outages.length > 0,
  check: (books) => firstOf(books.reigns, (reign) => overstays(books, reign)),
});

export function overstays(books: Books, reign: Reign): Breach | null {
  const { run, began, overstay } = reign;
  if (!overstay) return null;
  const { proof, at } = overstay;
  const { hold, claim } = books.election.on.words;
  if (!proof)
    return finding`${Name(run)} took the lead ${when(began)}, but since it started, no answer had proved the ${hold} of its ${claim} alive.`;
  if (at === began.at) {
    const told = joined(
      proofTold(books, reign, proof),
      finding`It took the lead ${when(began)}.`,
      actedOn(books, run, began),
    );
    return { ...told, by: began.by, atFault: run.client };
  }
  const late = deadline(books, run, at);
  const since = sinceTold(books, reign, proof, late);
  const told = joined(
    proofTold(books, reign, proof),
    began.at > (proof.since.at + proof.until) / 2 && finding`It took the lead as late as ${duration(began.at)}.`,
    since,
    finding`The node still led ${when(late)}, and ${followText(books, reign, proof)}.`,
  );
  return { ...told, by: since.by ?? began.by, atFault: run.client, cause: () => leadsOnAfterStop(books, reign, late) };
}

/** When it did step down. If that is one proof's length after an answer, it probably counted from there. */
function followText(books: Books, { run, ended }: Reign, { since, until }: Proof): string {
  if (!ended?.by) return 'did not call `follow` later either';
  const lastsMs = until - since.at;
  const { calls } = trafficOf(books, run, ended);
  const from = calls.find(({ settled }) => settled && 'answer' in settled && settled.at + lastsMs === ended.at);
  const counted = from ? `, exactly ${seconds(lastsMs)} after the answer to \`${from.sent.by.name}\`` : '';
  return `called \`follow\` only at ${duration(ended.at)}${counted}`;
}

function proofTold(books: Books, { run }: Reign, { since, answered, until }: Proof): Finding {
  const { service, hold, claim } = books.election.on.words;
  const lasts = seconds(until - since.at);
  if (answered) {
    const call = trafficOf(books, run, answered).calls.find(({ settled }) => settled?.event === answered.event)!;
    return finding`${Name(run)} last proved its ${hold} alive with ${callText(books, call)}, sent ${when(since)} and answered ${when(answered)}. The ${lasts} count from the sending, so they were over at ${duration(until)}.`;
  }
  if (since.event < run.started.event)
    return finding`${Name(run)} had a ${claim} only in the ${hold} from before its restart, which last reached ${service} ${when(since)} and was safe until ${duration(until)}.`;
  return finding`${Name(run)} last reached ${service} ${when(since)}, so its ${hold} was safe for ${lasts}, until ${duration(until)}.`;
}

/** Why no newer proof came, and what the leader knew of that. */
function sinceTold(books: Books, { run }: Reign, proof: Proof, late: Moment): Finding {
  const { on, outages } = books.election;
  const { calls, news } = trafficOf(books, run, late);
  const pause = outages.findLast(
    ({ kind, client, until }) =>
      kind === 'pause' && client === run.client && until > proof.since.at && until <= late.at,
  );
  const paused = pause && finding`It was paused from ${duration(pause.since)} to ${duration(pause.until)}.`;
  if (!on.words.renewal) {
    const heard = news.findLast(({ event, what }) => event > proof.since.event && what !== 'CONNECTED');
    return joined(paused, heard && finding`It heard \`${heard.what}\` ${when(heard)}.`);
  }
  const renewal = calls.findLast(({ sent }) => sent.by.name === on.words.renewal && sent.event > proof.since.event);
  if (!renewal) return joined(paused, finding`It had sent no keep-alive since.`);
  return joined(paused, finding`Its last try was`, callTold(books, renewal));
}

export const leadsWithAClaim = ({ service, claim }: Words): ElectionRule => ({
  id: 'leads-with-a-claim',
  title: `A node leads only with a live ${claim} of its own`,
  headline: `A node led without a live ${claim} of its own`,
  explanation: `The others know of a leader only through its ${claim} in ${service}. Without that, nothing stops one of them from leading too. A candidate’s own ${claim} can expire while it waits, so it must check that as well as its rivals’.`,
  source: 'The contract: `lead`',
  reached: ({ reigns }) => reigns.length > 0,
  check: (books) => firstOf(books.reigns, (reign) => leadsUnclaimed(books, reign)),
});

export function leadsUnclaimed(books: Books, { run, began, claimed }: Reign): Breach | null {
  if (claimed) return null;
  const { hold, claim } = books.election.on.words;
  const own = tenuresOf(books, began).filter((one) => one.run.client === run.client);
  const last = own.find(({ gone }) => !gone) ?? own.at(-1);
  const lack =
    last && !last.gone
      ? `its ${claimText(books, last.claim)} belonged to no ${hold} of its own`
      : `it had ${last ? `no ${claim} any more` : `no ${claim} in the election`}`;
  const told = joined(
    isBy(books, run.stopping, began) && finding`${Name(run)} was told to stop ${when(run.stopping!)}.`,
    finding`${Name(run)} took the lead ${when(began)}, but ${lack}.`,
    actedOn(books, run, began),
    last && lossTold(books, last),
  );
  const cause = () => {
    if (last?.gone) return trespassAt(books, last.gone);
    if (last) return last.claim.hold === null ? { untiedBy: run.client } : trespassAt(books, last.made);
    const strays = ({ maker }: { maker: number }): boolean => maker === run.client;
    return trespassAt(
      books,
      books.steps.find((step) => step.event < began.event && step.after.claims.some(strays)),
    );
  };
  return { ...told, by: began.by, atFault: run.client, cause };
}

export const followsBeforeItLetsGo = ({ claim }: Words): ElectionRule => ({
  id: 'follows-before-it-lets-go',
  title: 'A leader steps down before it lets go',
  headline: `A leader let go of its ${claim}, and still led`,
  explanation:
    'The next candidate may win as soon as the release takes effect, which can be long before its answer arrives. A leader that waits for the answer leads beside its successor.',
  source: 'The contract: `stop`',
  reached: ({ reigns }) => reigns.some(({ run }) => run.stopped),
  check: (books) => firstOf(books.reigns, (reign) => letsGoFirst(books, reign)),
});

export function letsGoFirst(books: Books, { run, began, ended, letGo }: Reign): Breach | null {
  if (!letGo) return null;
  const call = letGo.call!;
  const { hold, claim } = books.election.on.words;
  const isUntied = letGo.after.claims.some((one) => one.maker === run.client && one.hold === null);
  const did = isUntied ? `took its ${claim} off its ${hold}` : `removed its ${claim}`;
  const isStopping = isBy(books, run.stopping, call.sent);
  const sent = finding`${Name(run)} ${isStopping ? 'was told to stop, and ' : ''}sent ${callText(books, call)} ${when(call.sent)}.`;
  const effect = finding`It still led when \`${call.message.name}\` ${did} ${when(letGo)}.`;
  const blame = { atFault: run.client, cause: () => (isUntied ? { untiedBy: run.client } : undefined) };
  if (call.sent.event < began.event)
    return {
      ...joined(
        sent,
        finding`With that call under way, it took the lead ${when(began)}.`,
        actedOn(books, run, began),
        effect,
      ),
      ...blame,
      headline: `A node took the lead while it was ${isStopping ? 'stopping' : 'letting go'}`,
      by: isStopping ? began.by : call.sent.by,
    };
  const followed = ended?.by && finding`It called \`follow\` only at ${duration(ended.at)}.`;
  return { ...joined(sent, effect, followed ?? finding`It did not call \`follow\` later either.`), ...blame };
}
