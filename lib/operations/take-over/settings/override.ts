// Builds the compose.override.yaml that keeps the old containers' own settings. Pure.
import { isDeepStrictEqual } from 'node:util';
import { Document, visit } from 'yaml';
import { type KeptMount, mountsOf, type OwnPaths } from './mounts';
import { type Fields, fieldsOf, type OldContainer } from './read';
import { LIMITS, serviceOf } from './service';

export interface Override {
  /** It may hold secrets. Absent if there is nothing to keep. */
  text?: string;
  /** These lines name settings, and never the value of a variable. */
  kept: string[];
  lost: string[];
}

interface Merged extends Omit<Override, 'text'> {
  service: Fields;
  volumes: string[];
}

export const nameOf = ({ labels, name }: OldContainer): string => labels.service ?? name;

/** Several agents become one. Where they disagree, the first counts. */
function merge(containers: OldContainer[], own: OwnPaths): Merged {
  const keys: Fields = {};
  const environment: Fields = {};
  const mounts: Record<string, KeptMount> = {};
  const kept: string[] = [];
  const lost: string[] = [];
  for (const old of containers) {
    const line = (text: string): string => `${nameOf(old)}: ${text}`;
    const add = <T>(to: Record<string, T>, key: string, value: T, text: string): void => {
      if (!Object.hasOwn(to, key)) to[key] = value;
      (isDeepStrictEqual(to[key], value) ? kept : lost).push(line(text));
    };
    const service = serviceOf(old);
    const mounted = mountsOf(old, own);
    const { environment: variables, ...rest } = service.keys;
    for (const mount of mounted.kept) add(mounts, mount.target, mount, mount.text);
    for (const [name, value] of Object.entries(fieldsOf(variables)))
      add(environment, name, value, `environment ${name}`);
    for (const [key, value] of Object.entries(rest)) {
      // One container's limit is too small for the nodes of all.
      if (containers.length > 1 && (key in LIMITS || key === 'cpus')) lost.push(line(key));
      else add(keys, key, value, key);
    }
    lost.push(...[...mounted.lost, ...service.lost].map(line));
  }
  const all = Object.values(mounts);
  for (const { key } of all) keys[key] = all.filter((each) => each.key === key).map(({ entry }) => entry);
  if (Object.keys(environment).length > 0) keys.environment = environment;
  return { service: keys, volumes: all.flatMap(({ volume }) => volume ?? []), kept, lost };
}

function yamlOf(content: Fields): string {
  const document = new Document(content, { aliasDuplicateObjects: false });
  visit(document, {
    Scalar(position, node) {
      if (position === 'key' || typeof node.value !== 'string') return;
      // Compose interpolates values, and reads some unquoted ones as dates or booleans.
      node.value = node.value.replaceAll('$', '$$$$');
      node.type = 'QUOTE_DOUBLE';
    },
  });
  document.commentBefore =
    ' Settings of the containers that Deck took over. Keep the folders and volumes that it mounts.';
  return document.toString({ doubleQuotedAsJSON: true });
}

/** `services` has the old containers by the service that replaces them. */
export function overrideOf(services: Record<string, OldContainer[]>, own: OwnPaths): Override {
  const all = Object.entries(services).map(([name, containers]) => ({ name, ...merge(containers, own) }));
  const lists = { kept: all.flatMap(({ kept }) => kept), lost: all.flatMap(({ lost }) => lost) };
  if (lists.kept.length === 0) return lists;
  const volumes = all.flatMap((each) => each.volumes.map((name) => [name, { external: true }]));
  const text = yamlOf({
    services: Object.fromEntries(
      all.flatMap(({ name, service, kept }) => (kept.length > 0 ? [[name, service]] : [])),
    ),
    ...(volumes.length > 0 && { volumes: Object.fromEntries(volumes) }),
  });
  return { ...lists, text };
}
