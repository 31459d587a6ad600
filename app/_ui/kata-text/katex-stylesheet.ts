/** A module of its own, because the bundler splits off a stylesheet only together with one. */
import 'katex/dist/katex.min.css';

export default function KatexStylesheet(): null {
  return null;
}
