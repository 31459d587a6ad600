/** Next runs this in the browser before any module of a page. */
import './app/_ui/zod-without-eval.ts';
import './app/_ui/came-back.ts';
