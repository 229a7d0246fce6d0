import { redact } from '@/lib/protocols/dolphindb/redact';

const text = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`;
/** Plugins take the passwords of other databases: `mysql::connect(…)`. */
const connecting = new RegExp(String.raw`\b([\w:]*connect\w*)\s*\((?:${text}|[^)"'])*\)`, 'gi');
const named = new RegExp(
  String.raw`(\b\w*(?:passw(?:or)?d|pwd|secret|token|access_?key|api_?key)\w*["'\`]?\s*[=:]\s*)(?:${text}|\`[^\s,;)\]]+)`,
  'gi',
);

/** Returns a script with its passwords removed, so that it can be stored. At most `max` characters. */
export function withoutSecrets(script: string, mask: (text: string) => string, max: number): string {
  const clean = redact(mask(script), [], Number.POSITIVE_INFINITY)
    .replace(connecting, '$1(***)')
    .replace(named, '$1***');
  return clean.length > max ? `${clean.slice(0, max)}…` : clean;
}
