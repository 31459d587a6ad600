/** The worker for Monaco's own background tasks (diffs, word completion). */
import 'monaco-editor/editor/editor.worker.js';

// Tells start-worker.ts that the script has loaded.
self.postMessage('here');
