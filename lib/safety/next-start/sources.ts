import 'server-only';
import type { Settings } from '@/lib/cluster/backup-files/server-items';
import { readConfigText } from '@/lib/cluster/installations/config-text';
import { missingCommand, showsMissing } from '@/lib/cluster/installations/missing';
import { fileOf, pathsOf } from '@/lib/cluster/installations/paths';
import { asCheck, withListing } from '@/lib/cluster/installations/process/host-listing';
import { readScan } from '@/lib/cluster/installations/process/identify';
import {
  belongingTo,
  findNode,
  pathsCommand,
  type ScannedProcess,
} from '@/lib/cluster/installations/process/process-scan';
import { unitsCommand } from '@/lib/cluster/installations/process/systemd-scan';
import { hostOf } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { DataRecord } from '@/lib/cluster/records/node-data';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configKeyOf, GROUP_KEYS } from '@/lib/cluster/revisions/documents';
import { settingsOf } from '@/lib/cluster/revisions/named-files';
import { readGroup } from '@/lib/cluster/revisions/read-group';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { quoteAll } from '@/lib/core/commands/quote';
import { parameter } from '@/lib/core/config/catalogue';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { hasMajority } from '@/lib/core/topology/majority';
import { configFileOf, isLaunched, ROLE_FILES } from '@/lib/core/topology/roles';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { ActionContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';
import { putsOn } from './affected-nodes';
import { groupConfigOf, raftRestoredBy } from './backup-config';

/** A config file as a node will read it. */
export interface ConfigSource {
  key: string;
  /** Undefined if the file does not exist. */
  text: string | undefined;
  /** Its path, or its name if the Raft group has it. */
  path: string;
  /** `stored`: Deck's own copy, because the file's owner does not respond. */
  from: 'host' | 'group' | 'plan' | 'backup' | 'stored';
  /** The controllers run, and may start nodes with a text that they did not give Deck. */
  unread?: AppError;
  /** Why Deck used its own copy, unless the controllers are simply down. */
  gap?: string;
  /** The Raft group's cluster.nodes. */
  members?: string;
}

export interface InstallationScan {
  output: string;
  root: boolean;
  processes: ScannedProcess[];
  login: string;
  /** The host's clock, in seconds. */
  now: number;
  /** When each config file and start script last changed, on that clock. */
  changed: Map<string, number>;
}

/** Returns a node's settings under their current names. Its command line overrides its file. Pure. */
export function effectiveSettings(node: NodeArgs, text: string | undefined, command: string[]): Settings {
  const all = settingsOf({ ...node, start: { command } }, [{ key: configKeyOf(node), text: text ?? '' }]);
  const current = (name: string): string =>
    name === 'streamingHADir' ? 'streamingHALogDir' : (parameter(name)?.name ?? name);
  return Object.fromEntries(all.map(({ name, value }) => [current(name), value]));
}

/** Reads what decides the starts of a cluster's nodes. One check reads each source once. */
export class Sources {
  private readonly read = new Map<string, Promise<unknown>>();

  /** Nodes that a plan adds to the stored ones. */
  joining: NodeArgs[] = [];

  constructor(
    readonly ctx: ActionContext,
    readonly cluster: ResolvedCluster,
    readonly records: DataRecord[],
    /** The only controller, whose files the data nodes get their settings from. Undefined with a Raft group. */
    readonly soleController: NodeArgs | undefined = cluster.spec.ha ? undefined : controllersOf(cluster)[0],
  ) {}

  once<T>(key: string, load: () => Promise<T>): Promise<T> {
    if (!this.read.has(key)) this.read.set(key, load());
    return this.read.get(key) as Promise<T>;
  }

  recordOf({ alias, hostId }: NodeArgs): DataRecord | undefined {
    return this.records.find((each) => each.alias === alias && each.hostId === hostId);
  }

  scan(node: NodeArgs): Promise<InstallationScan> {
    return this.once(`scan ${node.hostId} ${node.dir}`, async () => {
      const names = [...Object.values(ROLE_FILES).map(({ config }) => config), ...GROUP_KEYS];
      const scripts = Object.values(ROLE_FILES).map(({ script }) => `${pathsOf(node).work}/${script}`);
      const command = [
        `stat -L -c 'CHANGED %.3Z %n' -- ${quoteAll([...names.map((name) => fileOf(node, name)), ...scripts])} 2>/dev/null`,
        missingCommand(node),
        unitsCommand(node),
        `printf 'LOGIN %s\\n' "$(id -un)"; date +'NOW %s.%N'; read -r u _ </proc/uptime; echo "UPTIME $u"`,
      ].join('\n');
      const remote = await hostOf(this.ctx, node.hostId);
      const output = await withListing(asCheck(remote, 'list processes'), [command, pathsCommand(node)]);
      const own = this.cluster.installations.find((at) => at.hostId === node.hostId && at.dir === node.dir);
      const login = /^LOGIN (.*)$/m.exec(output)?.[1] ?? '';
      const changed = [...output.matchAll(/^CHANGED (\S+) (.*)$/gm)];
      return {
        output,
        login,
        root: login === 'root',
        now: Number(/^NOW (.*)$/m.exec(output)?.[1]),
        changed: new Map(changed.map(([, at = '', path = '']) => [path, Number(at.replace(',', '.'))])),
        processes: belongingTo(await readScan(remote, output, own?.nodes ?? [node])),
      };
    });
  }

  async isUninstalled(node: NodeArgs): Promise<boolean> {
    return showsMissing((await this.scan(node)).output);
  }

  async processOf(node: NodeArgs): Promise<ScannedProcess | undefined> {
    return findNode((await this.scan(node)).processes, node);
  }

  /** Returns the config files that a node reads after these steps. The first has its settings. */
  async configOf(node: NodeArgs, changes: PlanStep[]): Promise<ConfigSource[]> {
    if (!isLaunched(node)) return [await this.clusterCfg(changes)];
    const own = await this.file(node, configKeyOf(node), configFileOf(node), changes);
    const isRaft = effectiveSettings(node, own.text, []).dfsHAMode?.toLowerCase() === 'raft';
    const shared = node.role === 'controller' && !isRaft ? GROUP_KEYS : [];
    return [own, ...(await Promise.all(shared.map((key) => this.file(node, key, key, changes))))];
  }

  private async file(node: NodeArgs, key: string, name: string, changes: PlanStep[]): Promise<ConfigSource> {
    const path = fileOf(node, name);
    const textAt = (file: string): Promise<string | undefined> =>
      this.once(`file ${node.hostId} ${file}`, async () =>
        readConfigText(await hostOf(this.ctx, node.hostId), file, { asQuery: true }),
      );
    const put = putsOn(node.hostId, changes).findLast((each) => isWithin(path, each.path));
    if (put?.text !== undefined) return { key, path, text: put.text, from: 'plan' };
    const copy =
      put?.from && put.from.replace('<run>', this.ctx.runId || 'none') + path.slice(put.path.length);
    const older = copy ? await textAt(copy) : undefined;
    if (copy && older !== undefined) return { key, path: copy, text: older, from: 'backup' };
    return { key, path, text: await textAt(path), from: 'host' };
  }

  private async clusterCfg(changes: PlanStep[]): Promise<ConfigSource> {
    const key = 'cluster.cfg';
    const { cluster, soleController } = this;
    const as = (from: ConfigSource['from'], text?: string): ConfigSource => ({ key, path: key, text, from });
    const stored = (): Promise<ConfigSource> =>
      this.once('stored', async () =>
        as('stored', (await lastApplied(cluster.id)).documents.find((each) => each.key === key)?.text ?? ''),
      );
    const storedAfter = async (error: unknown): Promise<ConfigSource> => ({
      ...(await stored()),
      ...(isAppError(error) && { gap: `${key}: Deck checked its own copy instead. ${error.text.en}` }),
    });
    if (soleController) return this.file(soleController, key, key, changes).catch(storedAfter);
    const saved = changes.flatMap((step) => effectsOf(step).saves).findLast((each) => each.key === key);
    if (saved) return as('plan', saved.text);
    const backupId = raftRestoredBy(changes);
    if (backupId) return as('backup', await this.once('backup', () => groupConfigOf(cluster.id, backupId)));
    const ask = async (triesLeft: number): Promise<ConfigSource> => {
      try {
        const { texts } = await readGroup(cluster);
        return { ...as('group', texts[key]), members: texts['cluster.nodes'] };
      } catch (error) {
        const cause = isAppError(error) && error.code === 'GROUP-SILENT' ? error.cause : error;
        if (
          cannotTellOf(cause) ||
          isDdbError(cause, 'DDB-AUTH', 'DDB-NO-PRIVILEGE', 'DDB-CERTIFICATE', 'DDB-UNENCRYPTED')
        )
          return storedAfter(cause);
        if (!isSilence(error) || !(await this.hasMajority())) return stored();
        return triesLeft > 0 ? ask(triesLeft - 1) : { ...(await stored()), unread: error };
      }
    };
    return this.once('group', () => ask(2));
  }

  private async hasMajority(): Promise<boolean> {
    const found = await Promise.all(
      controllersOf(this.cluster).map((node) => this.processOf(node).catch(() => undefined)),
    );
    return hasMajority(found.filter(Boolean).length, found.length);
  }
}

const isSilence = (error: unknown): error is AppError =>
  isAppError(error) &&
  error.code === 'GROUP-SILENT' &&
  (!error.cause || isDdbError(error.cause, 'DDB-TIMEOUT', 'DDB-CLOSED'));
