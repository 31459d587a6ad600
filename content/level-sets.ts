/** Every level of Break it. Like the levels themselves, this list is for the server alone. */
import payments from './katas/idempotent-payments/levels/index.ts';
import raft from './katas/raft-election/levels/index.ts';
import type { LevelSet } from './levels/level.ts';

export const levelSets: readonly LevelSet[] = [raft, payments];
