import { hostname } from 'node:os';
import { auditNote, auditSentence } from '@/lib/platform/audit/sentences';
import type { AuditEntry } from '@/lib/platform/db/generated/client';

const LOG_AUDIT = 13;
const NOTICE = 5;
const WARNING = 4;

/** rsyslog cuts messages at 8 KiB by default, which would leave invalid JSON. */
const MAX_JSON_BYTES = 7500;

const headerField = (text: string, max: number): string => text.replace(/[^!-~]/g, '_').slice(0, max) || '-';

/** RFC 5424 requires a byte order mark before UTF-8, and JSON parsers reject one. ASCII satisfies both. */
const asciiJson = (value: unknown): string =>
  JSON.stringify(value).replace(
    /[^ -~]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** Shortens long strings and lists, at any depth. */
function shortened(value: unknown, max: number): unknown {
  if (typeof value === 'string') return value.length > max ? `${value.slice(0, max)}...` : value;
  if (Array.isArray(value)) return value.slice(0, max).map((item) => shortened(item, max));
  if (value === null || typeof value !== 'object') return value;
  const entries = Object.entries(value).slice(0, max);
  return Object.fromEntries(entries.map(([key, item]) => [key, shortened(item, max)]));
}

function bodyOf({ at, details, ...entry }: AuditEntry): string {
  const happened = {
    action: entry.action,
    objectName: entry.objectName ?? undefined,
    details: (details ?? {}) as Record<string, unknown>,
  };
  const summary = auditSentence(happened, 'en');
  const note = auditNote(happened, 'en');
  const fields = { ...entry, at: at.toISOString(), summary, ...(note && { note }) };
  const whole = asciiJson({ ...fields, details });
  if (whole.length <= MAX_JSON_BYTES) return whole;
  const cut = { ...(shortened(fields, 150) as object), truncated: true };
  for (let max = 6400; max >= 25; max /= 2) {
    const body = asciiJson({ ...cut, details: shortened(details, max) });
    if (body.length <= MAX_JSON_BYTES) return body;
  }
  return asciiJson(cut);
}

/** Returns an audit entry as an RFC 5424 message, framed by its length or by a newline (RFC 6587, 3.4). */
export function syslogFrame(entry: AuditEntry, framing: string): string {
  const severity = entry.outcome === 'refused' || entry.outcome === 'failed' ? WARNING : NOTICE;
  const message = [
    `<${LOG_AUDIT * 8 + severity}>1`,
    entry.at.toISOString(),
    headerField(hostname(), 255),
    'dolphindb-deck',
    '-',
    headerField(entry.action, 32),
    `[meta sequenceId="${entry.id}"]`,
    bodyOf(entry),
  ].join(' ');
  return framing === 'line' ? `${message}\n` : `${message.length} ${message}`;
}
