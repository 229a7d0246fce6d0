import path from 'node:path';
import { isMap, LineCounter, parseDocument } from 'yaml';

/** A Compose service that runs a controller or an agent. */
export interface Service {
  name: string;
  /** 1-based line of its name. */
  line: number;
  role: 'controller' | 'agent';
  /** Entry point and command as written, and as Compose passes them on. */
  raw: string;
  words: string;
  /** Absent if the container uses the host's network. */
  ports?: string[];
  mounts: { source: string; target: string }[];
  /** Stop grace period in seconds. */
  grace: number;
}

export interface Project {
  file: string;
  /** The project's folder; empty at the top level. */
  dir: string;
  services: Service[];
  /** The variables that `.env` sets. */
  known: ReadonlySet<string>;
}

const COMPOSE = /^(docker-)?compose\.ya?ml$/;
/** YAML parser options. The alias count is limited separately, because a legitimate file has few aliases. */
const PARSED = { merge: true, prettyErrors: false, logLevel: 'silent' } as const;

/** Returns whether a path is that of a Compose file or of its `.env`. */
export const isProjectFile = (file: string): boolean =>
  COMPOSE.test(path.posix.basename(file)) || path.posix.basename(file) === '.env';

/** Returns the Compose files among these files. `project` is undefined for one that is not valid YAML. */
export function projectsIn(files: Record<string, string>): { file: string; project: Project | undefined }[] {
  return Object.keys(files)
    .filter((file) => COMPOSE.test(path.posix.basename(file)))
    .map((file) => ({ file, project: read(file, files) }));
}

function read(file: string, files: Record<string, string>): Project | undefined {
  const dir = path.posix.dirname(file) === '.' ? '' : path.posix.dirname(file);
  const env = environment(files[dir ? `${dir}/.env` : '.env'] ?? '');
  const lines = new LineCounter();
  const document = parseDocument(files[file] ?? '', { ...PARSED, lineCounter: lines });
  if (document.errors.length > 0) return undefined;
  let all: unknown;
  try {
    all = document.toJS({ maxAliasCount: 100 })?.services;
  } catch {
    return undefined;
  }
  const node = document.get('services');
  const lineOf = (name: string) => {
    const pair = isMap(node) ? node.items.find(({ key }) => String(key) === name) : undefined;
    const at = (pair?.key as { range?: [number] } | undefined)?.range?.[0];
    return at === undefined ? 1 : lines.linePos(at).line;
  };
  const services = Object.entries(record(all)).flatMap(
    ([name, value]) => serviceOf(name, lineOf(name), record(value), env) ?? [],
  );
  return { file, dir, services, known: new Set(env.keys()) };
}

const record = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
/** A malicious file may nest lists endlessly, so only scalar values are converted to strings. */
const plain = (value: unknown): string => (typeof value === 'object' ? '' : String(value ?? ''));
const list = (value: unknown): unknown[] => (Array.isArray(value) ? value : value == null ? [] : [value]);

function environment(text: string): Map<string, string> {
  const pairs = text.split(/\r?\n/).flatMap((line): [string, string][] => {
    const [, name, value] = /^\s*(?:export\s+)?(\w+)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, (value ?? '').replace(/^(["'])(.*)\1$/, '$2')]];
  });
  return new Map(pairs);
}

/** Substitutes the variables that `.env` sets and leaves others unchanged. */
function filled(text: string, env: Map<string, string>): string {
  return text.replace(/\$(\$|\w+|\{(\w+)[^}]*\})/g, (all, word: string, inner?: string) =>
    word === '$' ? '$' : (env.get(inner ?? word) ?? all),
  );
}

function serviceOf(
  name: string,
  line: number,
  value: Record<string, unknown>,
  env: Map<string, string>,
): Service | undefined {
  const raw = [...list(value.entrypoint), ...list(value.command)].map(plain).join(' ');
  const words = filled(raw, env);
  const role = /-mode\s+(controller|agent)\b/.exec(words)?.[1] as Service['role'] | undefined;
  if (!role) return undefined;
  const text = (each: unknown) => filled(plain(each), env);
  const mounts = list(value.volumes).map((each) => {
    const { source, target } = record(each);
    const [from, to] = typeof each === 'string' ? text(each).split(':') : [text(source), text(target)];
    return { source: path.posix.normalize(from ?? ''), target: path.posix.normalize(to ?? from ?? '') };
  });
  const ports = list(value.ports).map((each) => {
    const { published, target } = record(each);
    return typeof each === 'object' ? `${plain(published ?? target)}:${plain(target)}` : text(each);
  });
  return {
    name,
    line,
    role,
    raw,
    words,
    mounts,
    grace: seconds(value.stop_grace_period),
    ...(value.network_mode !== 'host' && { ports }),
  };
}

/** Parses a Compose duration such as `1m30s`. The default is 10 seconds. */
function seconds(value: unknown): number {
  const units: Record<string, number> = { h: 3600, m: 60, s: 1 };
  const parts = [...(plain(value) || '10s').matchAll(/(\d+)(h|m|s)/g)];
  return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (units[unit] ?? 0), 0);
}
