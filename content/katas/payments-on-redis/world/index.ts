import { paymentsWorld } from '#content/families/payments/world/play/payments-world.ts';
import { redis } from './redis.ts';

export default paymentsWorld(redis);
