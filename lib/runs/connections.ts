import 'server-only';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { hideSecrets, secretsIn } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import { makeRedactor } from '@/lib/protocols/ssh/redact';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';
import type { RunDeps } from './deps';
import type { Redact } from './error-view';
import type { Plan } from './plan';
import { StopError } from './stop';

const CONNECT_MS = 20_000;

/** Returns the logins of a run's hosts, each read once. Rejects with the first error, except for the `optional` hosts. */
export async function loadTargets(
  hostIds: string[],
  deps: Pick<RunDeps, 'targetFor'>,
  optional: string[] = [],
): Promise<Map<string, SshTarget>> {
  const load = async (id: string): Promise<[string, SshTarget]> => [id, await deps.targetFor(id)];
  const others = await Promise.allSettled(optional.filter((id) => !hostIds.includes(id)).map(load));
  return new Map([
    ...(await Promise.all(hostIds.map(load))),
    ...others.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : [])),
  ]);
}

/** A host and its jump hosts. */
const withJumpHosts = (target: SshTarget): SshTarget[] => [
  target,
  ...(target.via ? withJumpHosts(target.via) : []),
];

/** Returns the function that masks a run's secrets: those of its hosts, cluster and plan, and any value that a line itself labels as a secret. */
export function runRedactor(targets: Iterable<SshTarget>, clusterSecrets: string[], plan?: Plan): Redact {
  const ofHosts = [...targets]
    .flatMap(withJumpHosts)
    .flatMap((t) => [t.password, t.privateKey, t.passphrase, t.sudoPassword]);
  const redact = makeRedactor([...ofHosts, ...clusterSecrets, ...secretsIn(plan)]);
  return (text) => hideSecrets(redact(text));
}

/** The connections of one run: one per host, opened on first use, replaced when lost, and closed with the run. */
export class RunConnections {
  private readonly open = new Map<string, Promise<HostConnection>>();
  /** The last connection that each host accepted, and when. */
  private readonly made = new Map<string, { connection: HostConnection; at: number }>();
  private closed = false;

  constructor(
    private readonly targets: Map<string, SshTarget>,
    private readonly deps: Pick<RunDeps, 'connectHost' | 'targetFor'>,
    private readonly runSignal: AbortSignal,
  ) {}

  /** Returns the live connection to a host; throws RUN-HOST for a host outside the plan, and the SSH errors of connecting. */
  async get(hostId: string, signal: AbortSignal): Promise<HostConnection> {
    signal.throwIfAborted();
    return untilAborted(this.shared(hostId), signal);
  }

  /** Returns the hosts whose connection has broken. `seenAt` is a time at which the host was up. */
  lost(): { hostId: string; address: string; seenAt: number }[] {
    return [...this.made].flatMap(([hostId, { connection, at }]) =>
      connection.alive ? [] : { hostId, address: connection.address, seenAt: at },
    );
  }

  /** Closes the connection to one host. The next `get` opens another. */
  closeHost(hostId: string): void {
    this.made.delete(hostId);
    void this.open.get(hostId)?.then(
      (made) => made.close(),
      () => undefined,
    );
    this.open.delete(hostId);
  }

  /** Like `closeHost`, after a step has changed the user that Deck works as. The secrets stay those that the run masks. */
  async reload(hostId: string): Promise<void> {
    const { workAs } = await this.deps.targetFor(hostId);
    const target = this.targets.get(hostId);
    if (target) this.targets.set(hostId, { ...target, workAs });
    this.closeHost(hostId);
  }

  /** Closes all connections, including those still being opened. */
  close(): void {
    this.closed = true;
    for (const made of this.open.values()) void made.then((c) => c.close()).catch(() => undefined);
    this.open.clear();
  }

  private async shared(hostId: string): Promise<HostConnection> {
    const known = this.open.get(hostId);
    const connection = await known?.catch(() => undefined);
    if (connection?.alive) return connection;
    if (this.open.get(hostId) === known) this.open.set(hostId, this.connect(hostId));
    return this.open.get(hostId) ?? this.connect(hostId);
  }

  /** Steps share the connection, so it lives as long as the run, not the step that first requested it. */
  private async connect(hostId: string): Promise<HostConnection> {
    if (this.closed) throw new StopError('shutdown');
    const target = this.targets.get(hostId);
    if (!target) throw unknownHost(hostId);
    const connection = await this.deps.connectHost(target, { timeoutMs: CONNECT_MS, signal: this.runSignal });
    this.made.set(hostId, { connection, at: Date.now() });
    return connection;
  }
}

function unknownHost(hostId: string): AppError {
  return new AppError('RUN-HOST', {
    en: `This step needs host ${hostId}, but the run’s plan does not include that host.`,
    zh: `步骤需要主机 ${hostId}，但计划中没有该主机。`,
  });
}
