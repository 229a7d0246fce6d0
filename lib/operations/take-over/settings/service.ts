// Turns what Docker reports of a container into the keys of a Compose service, apart from its mounts. Pure.
import { isDeepStrictEqual } from 'node:util';
import { type Fields, fieldsOf, listOf, type OldContainer } from './read';

/** Compose's keys, with the fields of `HostConfig` that have the same values. */
export const LIMITS: Record<string, string> = {
  mem_limit: 'Memory',
  mem_reservation: 'MemoryReservation',
  memswap_limit: 'MemorySwap',
  cpu_shares: 'CpuShares',
  cpu_period: 'CpuPeriod',
  cpu_quota: 'CpuQuota',
  cpuset: 'CpusetCpus',
  pids_limit: 'PidsLimit',
};
const PLAIN: Record<string, string> = {
  ...LIMITS,
  mem_swappiness: 'MemorySwappiness',
  oom_kill_disable: 'OomKillDisable',
  oom_score_adj: 'OomScoreAdj',
  cgroup_parent: 'CgroupParent',
  shm_size: 'ShmSize',
  cap_add: 'CapAdd',
  cap_drop: 'CapDrop',
  privileged: 'Privileged',
  group_add: 'GroupAdd',
  device_cgroup_rules: 'DeviceCgroupRules',
  dns: 'Dns',
  dns_opt: 'DnsOptions',
  dns_search: 'DnsSearch',
  extra_hosts: 'ExtraHosts',
  init: 'Init',
  runtime: 'Runtime',
  storage_opt: 'StorageOpt',
  userns_mode: 'UsernsMode',
  uts: 'UTSMode',
};
const DOCKER_DEFAULTS: Fields = { ShmSize: 64 * 1024 * 1024, Runtime: 'runc' };

/** What Deck's own project gives. Lower values would harm the nodes. */
const OPEN_FILES = 102_400;
const STOP_SECONDS = 300;

/** Fields of `HostConfig` that are read elsewhere, or that Docker fills in itself. */
const KNOWN_FIELDS =
  `NanoCpus Ulimits LogConfig RestartPolicy Devices Sysctls IpcMode SecurityOpt Binds Mounts Tmpfs
  VolumesFrom PortBindings NetworkMode CgroupnsMode ConsoleSize MaskedPaths ReadonlyPaths`.split(/\s+/);
/** Compose's keys that are read elsewhere, or that Deck's own project replaces. */
const KNOWN_KEYS =
  `image container_name entrypoint command working_dir depends_on networks network_mode ports expose
  volumes volumes_from tmpfs configs secrets env_file deploy user tty stdin_open`.split(/\s+/);
const COMPOSE_NAMES: Record<string, string> = { ReadonlyRootfs: 'read_only', PidMode: 'pid', Links: 'links' };

const isSet = (value: unknown): boolean =>
  typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);

const filtered = (fields: unknown, keep: (key: string, value: unknown) => boolean): Fields =>
  Object.fromEntries(Object.entries(fieldsOf(fields)).filter(([key, value]) => keep(key, value)));

const declaredFor = ({ project, labels }: OldContainer): Fields =>
  fieldsOf(fieldsOf(project.services)[labels.service ?? '']);

/** Docker's value counts, because `docker update` may have changed it. It has none for a limit that the kernel lacks. */
function plainKeys({ hostConfig }: OldContainer, declared: Fields): Fields {
  const { memory, cpus, pids } = fieldsOf(fieldsOf(fieldsOf(declared.deploy).resources).limits);
  const asked: Fields = { mem_limit: memory, pids_limit: pids, cpus, ...declared };
  const keys = Object.fromEntries(
    Object.entries(PLAIN).map(([key, field]) => {
      const value = hostConfig[field];
      return [key, isSet(value) && value !== DOCKER_DEFAULTS[field] ? value : key in LIMITS && asked[key]];
    }),
  );
  // Docker derives the swap limit. If it were written down, the user could not raise mem_limit alone.
  const isDerived = !keys.mem_limit || keys.memswap_limit === 2 * Number(keys.mem_limit);
  return {
    ...keys,
    memswap_limit: !isDerived && keys.memswap_limit,
    cpus: Number(hostConfig.NanoCpus) / 1e9 || asked.cpus,
  };
}

function restartOf({ hostConfig }: OldContainer, declared: Fields): unknown {
  const { Name, MaximumRetryCount } = fieldsOf(hostConfig.RestartPolicy);
  if (!Name || Name === 'no') return declared.restart;
  return MaximumRetryCount ? `${Name}:${MaximumRetryCount}` : Name;
}

function ulimitsOf({ hostConfig }: OldContainer): Fields {
  const isLow = (value: unknown): boolean => Number(value) >= 0 && Number(value) < OPEN_FILES;
  const own = listOf(hostConfig.Ulimits)
    .map(fieldsOf)
    .filter(({ Name, Soft }) => Name !== 'nofile' || !isLow(Soft));
  return Object.fromEntries(own.map(({ Name, Soft, Hard }) => [Name, { soft: Soft, hard: Hard }]));
}

/** Docker reports a seccomp profile's content, whereas Compose takes its path. */
const isProfile = (option: unknown): boolean => /^seccomp[=:]\s*\{/.test(String(option));

function convertedKeys(old: OldContainer, declared: Fields): Fields {
  const { config, hostConfig, imageConfig } = old;
  const { Type: driver, Config: options } = fieldsOf(hostConfig.LogConfig);
  const hasOwnName = !old.hostNetwork && !old.id.startsWith(String(config.Hostname));
  return {
    // The image's own variables must follow the image through upgrades.
    environment: filtered(
      old.environment,
      (name, value) =>
        name in fieldsOf(declared.environment) || !listOf(imageConfig.Env).includes(`${name}=${value}`),
    ),
    labels: filtered(
      config.Labels,
      (name, value) =>
        !name.startsWith('com.docker.compose.') && fieldsOf(imageConfig.Labels)[name] !== value,
    ),
    hostname: (hasOwnName || declared.hostname) && config.Hostname,
    domainname: config.Domainname,
    restart: restartOf(old, declared),
    ulimits: ulimitsOf(old),
    logging: driver && (driver !== 'json-file' || isSet(options)) && { driver, options: fieldsOf(options) },
    stop_grace_period: Number(config.StopTimeout) > STOP_SECONDS && `${config.StopTimeout}s`,
    devices: listOf(hostConfig.Devices)
      .map(fieldsOf)
      .map((each) => `${each.PathOnHost}:${each.PathInContainer}:${each.CgroupPermissions}`),
    sysctls: filtered(hostConfig.Sysctls, (name) => !name.startsWith('net.')),
    ipc: hostConfig.IpcMode === 'host' && 'host',
    security_opt: listOf(hostConfig.SecurityOpt).filter((option) => !isProfile(option)),
  };
}

/** On the host's network, every port is open under its own number, and containers have no names for each other. */
function lostNetwork({ hostConfig, hostNetwork, project, image }: OldContainer, declared: Fields): string[] {
  if (hostNetwork) return [];
  const ports = Object.entries(fieldsOf(hostConfig.PortBindings)).flatMap(([port, bindings]) =>
    listOf(bindings)
      .map(fieldsOf)
      .filter(({ HostIp, HostPort }) => /[1-9a-f]/.test(String(HostIp)) || !port.startsWith(`${HostPort}/`))
      .map(({ HostIp, HostPort }) => `ports ${[HostIp, HostPort, port].filter(Boolean).join(':')}`),
  );
  const others = filtered(
    project.services,
    (_, each) => ![image, declared.image].includes(fieldsOf(each).image),
  );
  const networks = Object.entries(fieldsOf(declared.networks)).flatMap(([name, own]) => {
    const isShared = isSet(others) || fieldsOf(fieldsOf(project.networks)[name]).external;
    return isShared || fieldsOf(own).mac_address ? [`networks ${name}`] : [];
  });
  const awaited = Object.keys(fieldsOf(declared.depends_on)).filter((name) => name in others);
  const sysctls = Object.keys(fieldsOf(hostConfig.Sysctls)).filter((name) => name.startsWith('net.'));
  return [
    ...ports,
    ...networks,
    ...awaited.map((name) => `depends_on ${name}`),
    ...sysctls.map((name) => `sysctls ${name}`),
  ];
}

/** True if the container's command does more than Deck's, which only starts the server. */
function hasOwnScript({ entrypoint, command }: OldContainer): boolean {
  const script = [...entrypoint, ...command]
    .join(' ')
    .replace(/^\S*sh -c /, '')
    .replaceAll('\\\n', ' ');
  const usual = /^\s*($|cd |export LD_LIBRARY_PATH=|(exec |nohup )?\S*dolphindb\s)/;
  return script.split(/;|&&|\n/).some((statement) => !usual.test(statement));
}

/** Returns the keys for the new service, and the names of the settings that it cannot have. */
export function serviceOf(old: OldContainer): { keys: Fields; lost: string[] } {
  const { config, hostConfig, imageConfig } = old;
  const declared = declaredFor(old);
  const keys = { ...plainKeys(old, declared), ...convertedKeys(old, declared) };
  const hasUser = !/^(|root|0)(:|$)/.test(old.user);
  const differs = (field: string): boolean => !isDeepStrictEqual(config[field], imageConfig[field]);
  const unfit: Fields = {
    user: hasUser,
    // Root needs its capabilities to open that user's files.
    cap_drop: hasUser && keys.cap_drop,
    entrypoint: hasOwnScript(old),
    healthcheck: differs('Healthcheck'),
    stop_signal: differs('StopSignal'),
    ipc: String(hostConfig.IpcMode).includes(':'),
    'security_opt seccomp': listOf(hostConfig.SecurityOpt).some(isProfile),
  };
  const setIn = (fields: unknown, known: string[]): string[] =>
    Object.keys(filtered(fields, (key, value) => isSet(value) && !known.includes(key)));
  const lost = [
    ...setIn(unfit, []),
    ...lostNetwork(old, declared),
    ...setIn(declared, [...Object.keys(keys), ...KNOWN_KEYS]),
    ...setIn(declared.deploy, ['resources', 'restart_policy']).map((key) => `deploy.${key}`),
    ...setIn(hostConfig, [...Object.values(PLAIN), ...KNOWN_FIELDS]).map(
      (field) => COMPOSE_NAMES[field] ?? field,
    ),
  ];
  return { keys: filtered(keys, (key, value) => isSet(value) && !unfit[key]), lost: [...new Set(lost)] };
}
