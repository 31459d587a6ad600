/** Stands in for ops/server/pages/main.ts, without Next. It answers every request with its process id. */
import { createServer } from 'node:http';
import { stopWhenTold } from '#ops/server/site-process.ts';
import { listenForFront } from '../page-socket.ts';

const server = createServer((_request, response) => response.end(String(process.pid)));
stopWhenTold(server);
await listenForFront(server);
