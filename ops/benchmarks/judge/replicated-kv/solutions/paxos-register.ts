// Paxos on one value. Each round reads the whole log from a majority, extends it and writes it back.
import type { Environment } from './replicated-kv';

/** A get has no value, and never enters the log. */
interface Entry {
  request: number;
  key: string;
  value?: string;
}

/** A log, with the ballot at which a node accepted it. */
interface Vote {
  accepted: number;
  log: Entry[];
}

interface State extends Vote {
  promised: number;
  /** This node's own latest ballot. */
  used: number;
}

type Message =
  | { type: 'prepare' | 'accepted' | 'no'; ballot: number }
  | ({ type: 'promise'; ballot: number } & Vote)
  | { type: 'accept'; ballot: number; log: Entry[] };

interface Round {
  ballot: number;
  entries: Entry[];
  awaited: 'promise' | 'accepted';
  heard: number[];
  latest: Vote;
  log: Entry[];
}

export class Node {
  private readonly environment: Environment;
  private readonly nodes: number[];
  private readonly state: State;
  private highestBallot: number;
  private waiting: Entry[] = [];
  private round: Round | undefined;

  constructor(environment: Environment) {
    this.environment = environment;
    this.nodes = [environment.id, ...environment.peers];
    this.state = environment.disk.load() ?? { promised: 0, accepted: 0, log: [], used: 0 };
    this.highestBallot = Math.max(this.state.promised, this.state.used);
  }

  append(request: number, key: string, value: string): void {
    this.submit({ request, key, value });
  }

  get(request: number, key: string): void {
    this.submit({ request, key });
  }

  receive(from: number, message: Message): void {
    const { environment, state, round } = this;
    const { type, ballot } = message;
    this.highestBallot = Math.max(this.highestBallot, ballot);
    if (type === 'prepare' || type === 'accept') {
      if (ballot < state.promised) environment.send(from, { type: 'no', ballot: state.promised });
      else this.vote(from, message);
      return;
    }
    if (round?.ballot !== ballot || round.awaited !== type || round.heard.includes(from)) return;
    round.heard.push(from);
    if (message.type === 'promise' && message.accepted > round.latest.accepted) round.latest = message;
    if (round.heard.length <= this.nodes.length / 2) return;
    if (type === 'promise') this.propose(round);
    else this.finish(round);
  }

  private submit(entry: Entry): void {
    this.waiting.push(entry);
    if (!this.round) this.startRound();
  }

  private startRound(): void {
    const { environment, state } = this;
    this.round = undefined;
    if (this.waiting.length === 0) return;
    // A ballot ends in its node's id, so no two nodes use the same one.
    const ballot = (Math.floor(this.highestBallot / 100) + 1) * 100 + environment.id;
    this.highestBallot = ballot;
    state.used = ballot;
    environment.disk.save(state);
    const latest = { accepted: -1, log: [] };
    this.round = { ballot, entries: [...this.waiting], awaited: 'promise', heard: [], latest, log: [] };
    this.broadcast({ type: 'prepare', ballot });
    environment.setTimer(60 + Math.floor(environment.random() * 300), () => {
      if (this.round?.ballot === ballot) this.startRound();
    });
  }

  private vote(proposer: number, message: Message): void {
    const { environment, state } = this;
    const { ballot } = message;
    state.promised = ballot;
    if (message.type === 'accept') {
      state.accepted = ballot;
      state.log = message.log;
    }
    environment.disk.save(state);
    if (message.type === 'accept') environment.send(proposer, { type: 'accepted', ballot });
    else environment.send(proposer, { type: 'promise', ballot, accepted: state.accepted, log: state.log });
  }

  /** An earlier round may already have put an append into the log. */
  private propose(round: Round): void {
    const { log } = round.latest;
    const isNew = ({ request, value }: Entry) => value !== undefined && !log.some((old) => old.request === request);
    round.log = [...log, ...round.entries.filter(isNew)];
    round.awaited = 'accepted';
    round.heard = [];
    this.broadcast({ type: 'accept', ballot: round.ballot, log: round.log });
  }

  private finish({ entries, log }: Round): void {
    this.waiting = this.waiting.filter((entry) => !entries.includes(entry));
    for (const { request, key, value } of entries)
      this.environment.reply(request, value === undefined ? joinedValues(log, key) : null);
    this.startRound();
  }

  private broadcast(message: Message): void {
    for (const node of this.nodes) this.environment.send(node, message);
  }
}

function joinedValues(log: Entry[], key: string): string {
  const appends = log.filter((entry) => entry.key === key);
  return appends.map(({ value }) => value).join('');
}
