import { testContentOf } from '#content/testing/content-contract.ts';

await testContentOf('raft-log');
