import type { Adversary } from './play/adversary.ts';
import type { Kata } from './play/scene.ts';
import type { Script } from './play/script.ts';
import { Chain } from './schedules/chain/chain.ts';
import { Follower } from './schedules/follower.ts';
import { Improviser } from './schedules/improviser/improviser.ts';
import { Rounds } from './schedules/improviser/rounds.ts';
import { Traffic } from './schedules/improviser/traffic.ts';
import { LongCut } from './schedules/long-cuts.ts';
import { Marathon } from './schedules/marathon.ts';
import { mixOf } from './schedules/mix.ts';
import { Relay } from './schedules/relay.ts';
import type { Seeded } from './schedules/seeded.ts';

/** A style that lacks the faults for its plot becomes an ordinary short schedule. */
export function adversaryOf(kata: Kata, schedule: Seeded | Script): Adversary {
  if (schedule.kind === 'script') return new Follower(schedule);
  const mix = mixOf(kata.description, schedule);
  if (schedule.requests !== undefined) return new Improviser(mix, new Rounds(mix, kata.author, schedule.requests));
  const { style, faults } = mix;
  if (style === 'isolation') return new LongCut(kata, mix);
  if (style === 'chain' && (faults.has('reordering') || faults.has('loss'))) return new Chain(kata, mix);
  if (style === 'relay' && faults.has('loss') && (faults.has('crashes') || faults.has('restarts')))
    return new Relay(kata, mix);
  const isAllAnswered = kata.signatures.operations.values().every(({ reply }) => reply);
  if (style === 'marathon' && faults.has('restarts') && isAllAnswered) return new Marathon(kata, mix);
  return new Improviser(mix, new Traffic(mix, kata.author));
}
