// Reads what `docker compose config` and `docker inspect` print. Pure.

import { posix } from 'node:path';
import { parseDocument } from 'yaml';
import { z } from 'zod';
import type { Mount } from './mounts';

export interface ContainerSettings {
  image: string;
  /** Hex. Absent if the host does not have the image. */
  imageId?: string | undefined;
  mounts: Mount[];
  /** Values may be secret. Those of an existing container include the image's. */
  environment: Record<string, string>;
  entrypoint: string[];
  command: string[];
  user: string;
  hostNetwork: boolean;
  /** It sees the processes of the host or of another container. */
  sharesProcesses?: boolean;
  /** These two only if the Compose files set them. */
  name?: string | undefined;
  replicas?: number | undefined;
}

export interface Container extends ContainerSettings {
  id: string;
  name: string;
  running: boolean;
  /** Of its first process, on the host. 0 if it does not run. */
  pid: number;
  /** `docker compose up` would recreate it. */
  isOutdated: boolean;
  /** Compose's labels, without their prefix. */
  labels: Record<string, string>;
}

const Path = z.string().transform((path) => path && posix.resolve('/', path));
const Words = z
  .union([z.string(), z.array(z.string())])
  .nullish()
  .transform((words) => [words ?? []].flat());

const Config = z.object({
  name: z.string(),
  volumes: z.record(z.string(), z.object({ name: z.string().optional() }).nullable()).nullish(),
  services: z.record(
    z.string(),
    z.object({
      image: z.string().default(''),
      environment: z.record(z.string(), z.coerce.string().nullable()).nullish(),
      entrypoint: Words,
      command: Words,
      tmpfs: Words,
      user: z.string().default(''),
      container_name: z.string().optional(),
      scale: z.number().optional(),
      deploy: z.object({ replicas: z.number().optional() }).nullish(),
      pid: z.string().optional(),
      network_mode: z.string().optional(),
      volumes: z
        .array(
          z.object({
            type: z.string(),
            source: z.string().default(''),
            target: Path,
            read_only: z.boolean().default(false),
          }),
        )
        .nullish(),
    }),
  ),
});

const inMemory = (option: string): Mount => ({
  type: 'tmpfs',
  source: '',
  target: Path.parse(option.split(':')[0]),
  readOnly: false,
});

/**
 * Reads the YAML of `docker compose config`, whose JSON differs between versions. Compose doubles every `$`. Returns
 * undefined instead of a syntax error, which would quote secrets.
 */
export function composeYaml(text: string): unknown {
  const document = parseDocument(text.replaceAll('$$', '$'));
  return document.errors.length > 0 ? undefined : document.toJS();
}

/** `volumes` has the directories of the host's volumes by name. */
export function parseConfig(
  text: string,
  volumes: Map<string, string>,
): { name: string; services: Record<string, ContainerSettings> } {
  const config = Config.parse(composeYaml(text));
  const placeOf = (type: string, source: string): Pick<Mount, 'type' | 'source'> => {
    if (type === 'bind') return { type, source: Path.parse(source) };
    if (type !== 'volume') return { type: 'tmpfs', source: '' };
    if (!source) return { type: 'anonymous', source };
    const name = config.volumes?.[source]?.name ?? source;
    return { type, source: volumes.get(name) ?? `/var/lib/docker/volumes/${name}/_data` };
  };
  const services = Object.entries(config.services).map(([name, service]): [string, ContainerSettings] => {
    const { image, entrypoint, command, user } = service;
    const mounts = (service.volumes ?? []).map(({ type, source, target, read_only }) => ({
      ...placeOf(type, source),
      target,
      readOnly: read_only,
    }));
    const variables = Object.entries(service.environment ?? {});
    return [
      name,
      {
        image,
        entrypoint,
        command,
        user,
        name: service.container_name,
        replicas: service.deploy?.replicas ?? service.scale,
        sharesProcesses: Boolean(service.pid),
        hostNetwork: service.network_mode === 'host',
        mounts: [...mounts, ...service.tmpfs.map(inMemory)],
        environment: Object.fromEntries(
          variables.flatMap(([key, value]) => (value === null ? [] : [[key, value]])),
        ),
      },
    ];
  });
  return { name: config.name, services: Object.fromEntries(services) };
}

const Inspected = z.object({
  Id: z.string(),
  Name: z.string(),
  Image: z.string(),
  State: z.object({ Running: z.boolean(), Pid: z.number() }),
  Config: z.object({
    Image: z.string(),
    User: z.string().default(''),
    Env: Words,
    Entrypoint: Words,
    Cmd: Words,
    Labels: z.record(z.string(), z.string()).nullish(),
  }),
  HostConfig: z.object({
    NetworkMode: z.string(),
    PidMode: z.string().optional(),
    Tmpfs: z.record(z.string(), z.string()).nullish(),
  }),
  Mounts: z
    .array(
      z.object({
        Type: z.string(),
        Name: z.string().default(''),
        Source: Path.default(''),
        Destination: Path,
        RW: z.boolean(),
      }),
    )
    .nullish(),
});

const LABEL = 'com.docker.compose.';

function mountType(type: string, name: string): Mount['type'] {
  if (type === 'volume') return /^[0-9a-f]{64}$/.test(name) ? 'anonymous' : type;
  return type === 'bind' ? type : 'tmpfs';
}

/** Reads the array that `docker inspect` prints. */
export function parseContainers(json: string): Container[] {
  return Inspected.array()
    .parse(JSON.parse(json.trim() || '[]'))
    .map(({ Id, Name, Image, State, Config: config, HostConfig, Mounts }) => ({
      id: Id,
      name: Name.replace(/^\//, ''),
      running: State.Running,
      pid: State.Pid,
      isOutdated: false,
      labels: Object.fromEntries(
        Object.entries(config.Labels ?? {}).flatMap(([key, value]) =>
          key.startsWith(LABEL) ? [[key.slice(LABEL.length), value]] : [],
        ),
      ),
      image: config.Image,
      imageId: Image.replace(/^sha256:/, ''),
      entrypoint: config.Entrypoint,
      command: config.Cmd,
      user: config.User,
      sharesProcesses: Boolean(HostConfig.PidMode),
      hostNetwork: HostConfig.NetworkMode === 'host',
      environment: Object.fromEntries(
        config.Env.filter((each) => each.includes('=')).map((each) => each.split(/=(.*)/s)),
      ),
      mounts: [
        ...(Mounts ?? []).map((mount) => ({
          type: mountType(mount.Type, mount.Name),
          source: mount.Source,
          target: mount.Destination,
          readOnly: !mount.RW,
        })),
        ...Object.keys(HostConfig.Tmpfs ?? {}).map(inMemory),
      ],
    }));
}
