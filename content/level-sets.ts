/** Every level of Break it. Like the levels themselves, this list is for the server alone. */
import payments from './katas/idempotent-payments/levels/index.ts';
import raft from './katas/raft-election/levels/index.ts';
import raftLog from './katas/raft-log/levels/index.ts';
import type { LevelSet } from './levels/level.ts';

/** Learn suggests the first unwon level, so an optional kata's come last. */
export const levelSets: readonly LevelSet[] = [raft, payments, raftLog];
