/**
 * Ends this process once its parent is gone, because nothing then enforces its limits. This runs in its own thread: a
 * submission may keep the main thread in an endless loop, where it would never notice that stdin has closed.
 */
import process from 'node:process';

const startedBy = process.ppid;
const pauseMs = 1_000;

setInterval(() => {
  if (process.ppid !== startedBy) process.kill(process.pid, 'SIGKILL');
}, pauseMs);
