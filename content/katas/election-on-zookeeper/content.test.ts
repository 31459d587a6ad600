import { testContentOf } from '../../testing/content-contract.ts';

await testContentOf('election-on-zookeeper');
