/** One of the threads among which the benchmark shares its counts. An error ends it, and the main thread reports that. */
import { parentPort } from 'node:worker_threads';
import { type Count, countHits } from './count-hits.ts';

parentPort!.on('message', (count: Count) => void countHits(count).then((hits) => parentPort!.postMessage(hits)));
