/** The label at the event that breaks each of the rules that all elections share. */
import { breach, type Breaches } from '#content/words/telling.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { causeOf, actionsOf, type Nouns, tokenOf } from './facts.ts';

export interface Moment extends Nouns {
  event: TraceEvent;
}

const nobody = () => breach('no leader', 'still waits, and', 'nobody leads');
const leads = (event: TraceEvent): string => (causeOf(event) === 'deadline' ? 'still leads' : 'takes the lead');

export const brokenElections: Breaches<Moment> = {
  'one-leader': ({ event }) => breach('two leaders', leads(event), 'beside another leader'),
  'steps-down-in-time': ({ event, hold }) => breach(leads(event), `${leads(event)}, but its`, `${hold} may be over`),
  'leads-with-a-claim': ({ claim }) => breach(`has no ${claim}`, 'takes the lead', `without a ${claim}`),
  'tokens-rise': ({ event }) => breach('token too low', `token ${tokenOf(event) ?? '–'}`, 'has not risen'),
  'lead-once': () => breach('new token', 'changes its token', 'while it leads'),
  'follows-before-it-lets-go': ({ claim }) =>
    breach(`${claim} is gone`, `the ${claim} is gone, but`, 'its node still leads'),
  'only-its-own': () => breach('not its own', 'changes what the caller', 'did not make'),
  'handles-errors': () => breach('uncaught error', 'an error escapes'),
  'sensible-pace': () => breach('too many calls', 'one request too many'),
  stops: ({ event }) =>
    causeOf(event) === 'deadline' || actionsOf(event).some(({ kind }) => kind === 'stopped')
      ? breach('not done', 'stop() has not', 'done its job')
      : breach('after stop', 'goes on after stop()'),
  'keeps-leading': () => breach('steps down', 'steps down', 'without a fault'),
  'takes-over': nobody,
  'hands-over': nobody,
  'a-leader-once-faults-stop': nobody,
  'no-litter': () => breach('litter', 'has left litter behind'),
};
