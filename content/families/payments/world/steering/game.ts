/** An execution of payments once a person has taken it over, and the shape of their moves. */
import type { Offer } from '#contract/game/steering.ts';
import type { Pending } from '../play/agenda.ts';
import type { PlayContext } from '../play/carry-out.ts';
import type { Servers } from '../play/servers.ts';
import type { Call } from '../runs.ts';
import type { Trouble } from '../schedule.ts';
import type { StoreAnswer, StoreCall } from '../store-service.ts';

export interface Move extends Offer {
  /** For the list of moves: "Fail A’s insert". */
  told: string;
  /** When it happens, if it must wait for that. */
  at?: number;
  /** Returns whether a handler runs next. */
  make(): boolean;
}

export interface PaymentsGame {
  context: PlayContext;
  servers: Servers;
  /** A level has a lane for each request from the start, and leaves out the moves that no level needs. */
  isLevel: boolean;
  requestsMax: number;
  letters: Map<Call, string>;
  /** `from` is the index of a move's first happening. Waiting has none. */
  made: { told: string; from: number; tookMs: number }[];
}

/** Carries out a pending call with these troubles alone. Returns whether its handler runs next. */
export function stepWith({ context, servers }: PaymentsGame, pending: Pending, ...troubles: Trouble[]): boolean {
  context.schedule = { ...context.schedule, troubles };
  return servers.step(pending) === 'resumes';
}

/** A service is pure, so asking it from here changes nothing. */
export const askingAt = (now: number) => ({ now, client: 0, line: 0, draw: 0 });

export const storeWouldAnswer = (
  { context: { store, world } }: PaymentsGame,
  call: StoreCall,
  at: number,
): StoreAnswer => store.service.apply(world.state.store, call, askingAt(at)).answer;

export const pendingOf = ({ servers }: PaymentsGame, request: number): Pending[] =>
  servers.pending.filter(({ call }) => call.request === request);

export const isSleep = ({ call }: Pending): boolean => call.verb === 'sleep';
