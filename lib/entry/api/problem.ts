import { fieldOf } from '@/lib/core/input/field-codes';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import type { Problem } from './schemas';

/** Returns an error as the API reports it. */
export function apiProblem(error: Problem): Problem {
  const problem = forScripts(error);
  const { code, text, seen, fields = {} } = problem;
  const others = Object.entries(fields).filter(([name, { en }]) => name !== fieldOf[code] || en !== text.en);
  return {
    ...problem,
    // Older commands print only `seen`.
    ...(others.length > 0 && !seen && { seen: others.map(([name, { en }]) => `${name}: ${en}`).join('\n') }),
  };
}
