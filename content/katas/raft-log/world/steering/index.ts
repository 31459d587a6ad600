/** Raft's log by hand: the player is the network and the client, holds the elections, and crashes nodes. */
import { steerOf } from '#content/families/cluster/world/steering/steer.ts';
import { movesOf } from './moves.ts';
import { open } from './opening.ts';
import { findingsOf } from './position.ts';
import { words } from './words.ts';

export default steerOf({ open, movesOf, findingsOf, words });
