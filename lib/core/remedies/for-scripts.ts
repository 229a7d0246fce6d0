// Remedies are written for the console. Where one leaves through the API or the command line, its targets are completed.

import type { Remedy } from '@/lib/core/text';
import { codeTargets } from './code-targets';
import { withoutPages } from './target';

function completed({ targets = [], ...remedy }: Remedy, code = ''): Remedy {
  const all = withoutPages([...targets, ...(codeTargets.get(code) ?? [])]);
  return all.length > 0 ? { ...remedy, targets: all } : remedy;
}

const isText = (value: unknown): value is Remedy =>
  typeof (value as Remedy | null)?.en === 'string' && typeof (value as Remedy).zh === 'string';

/** Returns a copy of `value` in which every remedy has the targets of its code, and routes in place of pages. */
export function forScripts<T>(value: T): T {
  if (Array.isArray(value)) return value.map(forScripts) as T;
  if (!value || Object.getPrototypeOf(value) !== Object.prototype) return value;
  if (isText(value)) return completed(value) as T;
  const { code, rule } = value as { code?: string; rule?: string };
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      key === 'remedy' && isText(each) ? completed(each, code ?? rule) : forScripts(each),
    ]),
  ) as T;
}
