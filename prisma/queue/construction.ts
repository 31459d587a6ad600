/** Builds the queue's schema as it was when a backup was made, because an older release opens no later version. */
import { getConstructionPlans, getRollbackPlans } from 'pg-boss';
import { queueSchema } from './schema.ts';
import { queueVersion } from './version.ts';

/** pg-boss wraps each plan in a transaction with time limits. Its COMMIT would end the restore's half-way. */
const unwrapped = (plan: string): string => plan.replace(/^\s*(BEGIN|COMMIT|SET LOCAL \w+_timeout = \d+);/gm, '');

/** pg-boss builds only its own version, and can undo one migration at a time. */
export function constructingQueue(version: number = queueVersion): string {
  const plans = [getConstructionPlans(queueSchema)];
  for (let from = queueVersion; from > version; from -= 1) plans.push(getRollbackPlans(queueSchema, from));
  return plans.map(unwrapped).join('\n');
}
