import { paymentsWorld } from '#content/families/payments/world/payments-world.ts';
import { dynamodb } from './dynamodb.ts';

export default paymentsWorld(dynamodb);
