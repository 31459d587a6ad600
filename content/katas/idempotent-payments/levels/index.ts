/** Break it, for payments: three levels about what the client is told, then three about who may charge. */
import type { LevelSet } from '#content/levels/level.ts';
import steer from '../world/steering/index.ts';
import { answerLevels } from './answers.ts';
import { chargeLevels } from './charges.ts';
import { program } from './program.ts';

const payments: LevelSet = {
  kata: 'idempotent-payments',
  name: 'Payments',
  role: 'You are the client and the network, and this payment handler has a bug. No call arrives or fails until you say so.',
  program,
  steer,
  levels: [...answerLevels, ...chargeLevels],
};

export default payments;
