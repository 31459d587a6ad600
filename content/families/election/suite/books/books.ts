/** Reads an election once, and notes all that the rules ask about: who led when, on what proof, and with what claims. */
import type { Applied, Life, Turn } from '#grader/sim/service/history.ts';
import type { ElectionTypes, Holdings } from '../../world/coordination.ts';
import type { Election } from '../../world/election.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Moment, Proof, Reign, Run } from './book-entries.ts';
import { onlyRenews } from './trespass.ts';

/** A run as it stands while the events are read. */
interface Standing {
  run: Run;
  reign: Reign | undefined;
  paused: boolean;
  resumed: Moment | undefined;
  /** The id of the hold on which its reign rests. */
  hold?: string | undefined;
  /** By hold. */
  proofs: Map<string, Proof>;
}

export function booksOf(election: Election): Books {
  const { on, events } = election;
  const books: Books = {
    election,
    runs: [],
    reigns: [],
    steps: [],
    stocks: election.schedule.starts.map(() => []),
    overlap: undefined,
    escaped: undefined,
    endedAt: events.at(-1)?.at ?? 0,
  };
  const standings = new Map<Life, Standing>();
  let leading: Standing[] = [];
  let state = election.initial;
  let holdings = on.holdings(state);
  /** By hold: the last call that renewed it. */
  const heard = new Map<string, Moment>();

  const holdsOf = (client: number) =>
    holdings.holds.filter(
      ({ id, owner }) =>
        owner === client &&
        holdings.claims.some((claim) => claim.hold === id && claim.maker === client && claim.inElection),
    );
  /** A leader cannot know that somebody has deleted its claim, so it is then judged by the hold that it had. */
  const prove = (standing: Standing): void => {
    const { run, reign, proofs } = standing;
    const claimed = holdsOf(run.client);
    const holds = claimed.length > 0 ? claimed : holdings.holds.filter(({ id }) => id === standing.hold);
    let best: Proof | undefined;
    for (const { id, renewedAt, ms } of holds) {
      const proof = on.provenBy ? proofs.get(id) : { until: renewedAt + ms, since: heard.get(id)! };
      if (!proof || proof.until <= (best?.until ?? -Infinity)) continue;
      best = proof;
      standing.hold = id;
    }
    reign!.proof = best ?? reign!.proof;
  };
  const countsFrom = ({ paused, resumed }: Standing): number =>
    paused ? Infinity : (resumed?.at ?? -Infinity) + limits.graceMs + 1;

  /** Looks at the leaders as they are just before an event, or just after a `lead`. */
  const look = (now: number, led?: Standing): void => {
    let other: Standing | undefined;
    for (const one of leading) {
      const from = countsFrom(one);
      if (now < from) continue;
      const reign = one.reign!;
      const over = Math.max(from, (reign.proof?.until ?? Infinity) + limits.timerSlackMs + 1);
      if (now >= over) reign.overstay ??= { proof: reign.proof, at: over };
      if (other && !books.overlap) {
        const woken = countsFrom(other) > from ? other : one;
        const resumed = led ? undefined : { reign: woken.reign!, moment: woken.resumed!, at: countsFrom(woken) };
        books.overlap = { first: other.reign!, second: reign, ...(resumed && { resumed }) };
      }
      other = one;
    }
  };

  const lead = (standing: Standing, token: number, began: Moment): void => {
    const { run } = standing;
    if (standing.reign) {
      if (standing.reign.token !== token) standing.reign.again ??= { ...began, token };
      return;
    }
    const reign: Reign = { run, token, began, claimed: holdsOf(run.client).length > 0, proof: undefined };
    standing.reign = reign;
    run.reigns.push(reign);
    books.reigns.push(reign);
    leading.push(standing);
    prove(standing);
    // The grace after a pause is for stepping down, and not for stepping up.
    if (reign.claimed && began.at > (reign.proof?.until ?? -Infinity))
      reign.overstay = { proof: reign.proof, at: began.at };
    look(began.at, standing);
  };
  const follow = (standing: Standing, ended: Moment): void => {
    if (standing.reign) standing.reign.ended = ended;
    standing.reign = standing.hold = undefined;
    leading = leading.filter((one) => one !== standing);
  };

  const readTurn = ({ life, cause, message, actions, at }: Turn<ElectionTypes>, event: number): void => {
    if (cause === 'start') {
      const run = { life, client: life.client, started: { event, at }, requests: [], reigns: [] };
      books.runs.push(run);
      standings.set(life, { run, reign: undefined, paused: false, resumed: undefined, proofs: new Map() });
    }
    const standing = standings.get(life)!;
    const { run, proofs } = standing;
    if (cause === 'stop') run.stopping = { event, at };
    const proven = message?.kind === 'answer' ? on.provenBy?.(message.answer) : undefined;
    if (proven && message?.kind === 'answer') {
      const until = message.to.sentAt + proven.ms;
      const since = { event: message.to.sentIn, at: message.to.sentAt };
      if (until > (proofs.get(proven.hold)?.until ?? 0))
        proofs.set(proven.hold, { until, since, answered: { event, at } });
      if (standing.reign) prove(standing);
    }
    for (const by of actions) {
      if (by.kind === 'request') run.requests.push({ event, at, by });
      else if (by.kind === 'lead') lead(standing, by.token, { event, at, by });
      else if (by.kind === 'follow') follow(standing, { event, at, by });
      else if (by.kind === 'stopped') run.stopped = { event, at };
      else if (by.kind === 'escaped') books.escaped = { event, at, by: by.by, run, error: by.error };
    }
  };

  const readChange = (moment: Moment, message: Applied<ElectionTypes>['message'], after: Holdings): void => {
    const caller = message && standings.get(message.life)!;
    const before = holdings;
    // Most changes are renewals by the owner, which concern only its proof.
    const isRenewal = caller !== undefined && onlyRenews(before, after, caller.run.client);
    const hadClaim = !isRenewal && caller?.reign !== undefined && holdsOf(caller.run.client).length > 0;
    holdings = after;
    if (!on.provenBy)
      for (const { id, renewedAt } of after.holds)
        if (renewedAt === moment.at && heard.get(id)?.at !== renewedAt) heard.set(id, moment);
    if (isRenewal) return void (caller.reign && prove(caller));
    const call = message && {
      run: caller!.run,
      // A library's own call, such as a reconnection, has no request and so no line.
      sent: {
        event: message.sentIn,
        at: message.sentAt,
        by: message.request ?? { kind: 'request' as const, name: message.name },
      },
      message,
    };
    const step = { event: moment.event, at: moment.at, before, after, call };
    books.steps.push(step);
    if (caller?.reign && hadClaim && holdsOf(caller.run.client).length === 0) caller.reign.letGo ??= step;
    leading.forEach(prove);
    for (const [client, stocks] of books.stocks.entries()) {
      let claims = 0;
      let holds = 0;
      for (const { maker, inElection } of after.claims) if (maker === client && inElection) claims++;
      for (const { owner } of after.holds) if (owner === client) holds++;
      const last = stocks.at(-1);
      if (claims === (last?.claims.length ?? 0) && holds === (last?.holds ?? 0)) continue;
      const own = after.claims.filter(({ maker, inElection }) => maker === client && inElection);
      stocks.push({ ...moment, claims: own, holds });
    }
  };

  for (let index = 0; index < events.length; index++) {
    const event = events[index]!;
    const { at } = event;
    if (leading.length > 0) look(at);
    if (event.kind === 'turn') readTurn(event, index);
    else if ('state' in event && event.state !== state) {
      state = event.state;
      readChange({ event: index, at }, event.kind === 'applied' ? event.message : undefined, on.holdings(state));
    } else if ('life' in event) {
      // It may be struck before its first turn.
      const standing = standings.get(event.life);
      if (!standing) continue;
      standing.paused = event.kind === 'pause';
      if (event.kind === 'resume') standing.resumed = { event: index, at };
      if (event.kind === 'crash') follow(standing, (standing.run.crashed = { event: index, at }));
    }
  }
  return books;
}
