import { parseDirectories } from '@/lib/core/commands/directories';
import { parseMountSpace } from '@/lib/core/commands/disk-space';
import { parsePorts } from '@/lib/core/commands/ports';
import { isServer, parseProcesses } from '@/lib/core/commands/processes';
import { usableCores } from './cores';
import type { HostFacts } from './facts-schema';
import { parseLogout, parseRemoveIpc } from './logout';
import { sections } from './script';

type Parsed = Omit<HostFacts, 'gatheredAt' | 'clock' | 'root'> & {
  clock: Pick<HostFacts['clock'], 'synchronised' | 'timezone'>;
};

/** Parses the output of `userScript`, and of `rootScript` if it could be run. Root's output takes precedence where they overlap. */
export function parseFacts(userOutput: string, rootOutput?: string): Parsed {
  const user = sections(userOutput);
  const root = rootOutput === undefined ? new Map<string, string>() : sections(rootOutput);
  const text = (name: string) => user.get(name) ?? '';
  const best = (name: string) => root.get(name) ?? text(name);
  const [hostname = '', kernel = '', arch = '', cores = ''] = lines(text('host'));
  const [name = '', uid = '', home = ''] = lines(text('user'));
  const [soft = '', hard = ''] = lines(text('limits'));
  const [softThreads, hardThreads = ''] = lines(text('threads'));
  return {
    hostname,
    machineId: /[0-9a-f]{64}/.exec(text('machine'))?.[0],
    kernel,
    arch,
    cores: usableCores(Number.parseInt(cores, 10), text('cpus')),
    addresses: parseAddresses(text('addresses')),
    os: parseOs(text('os')),
    memory: parseMemory(text('memory')),
    mounts: parseMounts(text('mounts'), text('inodes')),
    openFiles: { soft: parseLimit(soft), hard: parseLimit(hard) },
    processes: softThreads ? { soft: parseLimit(softThreads), hard: parseLimit(hardThreads) } : undefined,
    killedAtLogout: parseLogout(text('logout')),
    removesIpcOf: parseRemoveIpc(text('logout')),
    clock: parseClock(text('timezone')),
    user: { name, uid: Number.parseInt(uid, 10) || 0, home },
    tools: lines(text('tools')),
    python: lines(text('python'))[0],
    listening: parsePorts(best('listening')),
    dolphindb: parseProcesses(best('processes')).filter(isServer),
    firewalls: [...new Set(lines(`${text('firewalls')}\n${root.get('firewalls') ?? ''}`))],
    selinux: parseSelinux(text('selinux')),
    directories: parseDirectories(text('directories')),
  };
}

function lines(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
}

function parseAddresses(text: string): string[] {
  const found = [...text.matchAll(/\binet6? ([0-9a-f.:]+)/gi)].map((match) => match[1] ?? '');
  const plain = lines(text)
    .map((line) => line.slice(2).trim())
    .filter((word) => /^[0-9a-f.:]+$/i.test(word));
  return [...new Set([...found, ...plain])].filter(
    (address) => address && !/^(127\.|::1$|fe80)/i.test(address),
  );
}

function parseOs(text: string): HostFacts['os'] {
  const values = new Map<string, string>();
  for (const line of lines(text)) {
    const match = /^([A-Z_]+)=(.*)$/.exec(line);
    if (match?.[1]) values.set(match[1], (match[2] ?? '').replace(/^["']|["']$/g, ''));
  }
  if (values.size === 0) {
    const [first = ''] = lines(text);
    return {
      id: /centos/i.test(first) ? 'centos' : /red hat/i.test(first) ? 'rhel' : 'linux',
      version: /\d[\d.]*/.exec(first)?.[0] ?? '',
      name: first,
    };
  }
  const id = values.get('ID') ?? 'linux';
  return {
    id,
    version: values.get('VERSION_ID') ?? '',
    name: values.get('PRETTY_NAME') ?? values.get('NAME') ?? id,
  };
}

/** Returns what nodes may use: the machine's memory, or less where a control group limits it. Kernels before 3.14 do not print MemAvailable. */
export function parseMemory(text: string): HostFacts['memory'] {
  const bytes = (name: string) => {
    const match = new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(text);
    return match?.[1] ? Number(match[1]) * 1024 : undefined;
  };
  const limit = Number(/^Limit: (\d+)$/m.exec(text)?.[1] ?? Number.POSITIVE_INFINITY);
  const free = (bytes('MemFree') ?? 0) + (bytes('Buffers') ?? 0) + (bytes('Cached') ?? 0);
  return {
    totalBytes: Math.min(bytes('MemTotal') ?? 0, limit),
    availableBytes: Math.min(bytes('MemAvailable') ?? free, limit),
    swapBytes: bytes('SwapTotal') ?? 0,
  };
}

const NO_DISK =
  /^(proc|sysfs|devtmpfs|devpts|cgroup2?|securityfs|debugfs|tracefs|pstore|efivarfs|squashfs|ramfs|autofs|mqueue|hugetlbfs|fuse\.lxcfs)$/;
const NO_DATA = /^\/(dev|proc|sys|run)(\/|$)/;

const parseMounts = (sizes: string, inodes: string): HostFacts['mounts'] =>
  parseMountSpace(sizes, inodes).filter(
    ({ fsType, path }) => !NO_DISK.test(fsType) && !NO_DATA.test(path) && !path.startsWith('/usr/local/bin/'),
  );

function parseLimit(text: string): number | null {
  return /^\d+$/.test(text) ? Number(text) : null;
}

/** Before systemd 239, `timedatectl` has no `show`; its status prints "NTP synchronized" or "System clock synchronized". */
function parseClock(text: string): Parsed['clock'] {
  const [timezone = '', state = ''] = lines(text);
  const word = /(yes|no)\s*$/i.exec(state)?.[1]?.toLowerCase();
  return { timezone, ...(word ? { synchronised: word === 'yes' } : {}) };
}

function parseSelinux(text: string): HostFacts['selinux'] {
  const word = text.trim().toLowerCase();
  return word === 'enforcing' || word === 'permissive' || word === 'disabled' ? word : undefined;
}
