import { paymentsWorld } from '#content/families/payments/world/play/payments-world.ts';
import { dynamodb } from './dynamodb.ts';

export default paymentsWorld(dynamodb);
