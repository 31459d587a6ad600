/** Next runs this in the browser before any module of a page. */
import './app/_ui/browser/zod-without-eval.ts';
import './app/_ui/browser/came-back.ts';
import './app/_ui/upgrade/watch-build.ts';
