import payments from '../katas/idempotent-payments/levels/index.ts';
import raft from '../katas/raft-election/levels/index.ts';
import type { LevelSet } from './level.ts';

export const levelSets: readonly LevelSet[] = [raft, payments];
