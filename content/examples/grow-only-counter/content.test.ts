import { testContentOf } from '../../testing/content-contract.ts';

await testContentOf('grow-only-counter');
