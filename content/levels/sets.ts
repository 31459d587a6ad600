import raft from '../katas/raft-election/levels/index.ts';
import type { LevelSet } from './level.ts';

export const levelSets: readonly LevelSet[] = [raft];
