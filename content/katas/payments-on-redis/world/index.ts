import { paymentsWorld } from '#content/families/payments/world/payments-world.ts';
import { redis } from './redis.ts';

export default paymentsWorld(redis);
