/** Payments on an ideal table: the world that all payments share, with two more exports. */
import { handlerStage, paymentsWorld } from '#content/families/payments/world/play/payments-world.ts';
import type { WorldStage } from '#grader/kit/world/started.ts';
import { defineWorld } from '#grader/kit/world/world.ts';
import { table } from './table.ts';

export const tableStage: WorldStage = {
  id: 'table',
  title: '`schema`',
  started(subject) {
    const { schema } = subject.load();
    return typeof schema !== 'string' || schema.trim() !== '';
  },
};

export const failureModesStage: WorldStage = {
  id: 'failure-modes',
  title: '`failureModes`',
  started(subject) {
    const { failureModes } = subject.load();
    return subject.touch(() => !Array.isArray(failureModes) || failureModes.length > 0);
  },
};

export default defineWorld({
  ...paymentsWorld(table),
  exports: { handlePayment: 'function', schema: 'string', failureModes: 'array' },
  stages: [handlerStage(table), tableStage, failureModesStage],
});
