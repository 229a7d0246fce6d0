// Finds what on one host leads into given directories: by path, by device and inode, and by the source of a mount.
import { posix } from 'node:path';
import { OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import {
  exportedPath,
  isNetworked,
  type MountEntry,
  rebased,
  type Stored,
  storedAt,
} from '@/lib/core/commands/mount-table';
import type { ServerProcess } from '@/lib/core/commands/processes';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import {
  type FileIdentity,
  Follower,
  type Start,
  type Trail,
  type UsedPath,
  type View,
  withParents,
} from './follow';
import type { HostState } from './host-state';
import { batches, type Limit, type Reader } from './records';
import { configFilesOf, serverPaths } from './server-paths';

/** A directory whose users are sought. It may be on another host than the one that is scanned. */
export interface DirectoryToCheck extends FileIdentity {
  /** With the links above it resolved. */
  path: string;
  kernel: string;
  stored: Stored | undefined;
  /** The path under which other hosts can mount it. */
  sharedAs: string | undefined;
}

export interface Use {
  /** At or below a target. */
  path: string;
  by: string;
  /** `visit`: a process is in the directory, or lists it. `mount`: it is the source of one. */
  kind: 'path' | 'file' | 'visit' | 'mount' | 'mount-point' | 'write';
}

/** What Deck knows of a host's nodes. */
export interface Known {
  paths: UsedPath[];
  /** The processes whose paths are among `paths`. */
  managed: number[];
  /** The processes that do not count. */
  ignored: number[];
}

export class HostScan {
  /** Why the scan is incomplete. */
  private readonly failures: string[] = [];
  private readonly follower: Follower;
  /** A walk ran out of the time that a review has. */
  isCutShort = false;

  constructor(
    private readonly reader: Reader,
    readonly state: HostState,
    private readonly walkLimit: Limit,
  ) {
    this.follower = new Follower(reader);
  }

  get errors(): string[] {
    return [...new Set([...this.state.errors, ...this.follower.errors, ...this.failures])];
  }

  async read(lines: string[], limit?: Limit): Promise<string[]> {
    const { records, errors } = await this.reader(lines, limit);
    this.failures.push(...errors.slice(0, 100));
    return records;
  }

  /** Like `read`, for commands that take longer with more data. */
  async walk(lines: string[]): Promise<string[]> {
    try {
      return this.isCutShort ? [] : await this.read(lines, this.walkLimit);
    } catch (error) {
      if (this.walkLimit.untilStalled || !isAppError(error) || error.code !== 'SSH-TIMEOUT') throw error;
      this.isCutShort = true;
      return [];
    }
  }

  /** Returns those of the paths that exist. A link stands for itself, as it does for `rm`. */
  async targets(paths: string[]): Promise<DirectoryToCheck[]> {
    const { view, kernel, exported } = this.state;
    const starts = paths.map((path): Start => ({ path, by: path, view, search: 'entries' }));
    await this.follow(starts);
    const parents = await this.follow(starts.map((each) => ({ ...each, path: posix.dirname(each.path) })));
    return parents.flatMap(({ real, by }) => {
      const path = posix.join(real, posix.basename(by));
      const identity = this.follower.identity(view, path);
      const stored = storedAt(view.table, path);
      const asExported = exported.some((dir) => rebased(path, dir, dir) ?? rebased(dir, path, path))
        ? path
        : undefined;
      const sharedAs = stored && isNetworked(stored.mount) ? exportedPath(stored) : asExported;
      return identity ? { ...identity, path, kernel, stored, sharedAs } : [];
    });
  }

  async uses(targets: DirectoryToCheck[], known: Known): Promise<Use[]> {
    const trails = await this.withLinks(await this.starts(known));
    const named = trails.flatMap(({ view, real, links, by, path, isMounted }) =>
      [...links, real]
        .flatMap((each) => this.inside(targets, view, each))
        .map((found): Use => ({ path: found, by: `${by} ${path}`, kind: isMounted ? 'mount' : 'path' })),
    );
    return [...this.mounts(targets), ...named, ...(await this.openFiles(targets, known.ignored))];
  }

  private async follow(starts: Start[]): Promise<Trail[]> {
    const trails = await this.follower.follow(starts);
    for (const { closed, search } of trails)
      if (closed && search) this.failures.push(`${closed}: Permission denied`);
    return trails;
  }

  private viewOf({ pid, cwd }: ServerProcess): View {
    const { tables, view } = this.state;
    const table = tables.get(String(pid)) ?? view.table;
    // Without access to a process, Deck still has its mounts.
    return table === view.table ? view : { table, root: cwd ? `/proc/${pid}/root` : '' };
  }

  private async starts({ paths, managed, ignored }: Known): Promise<Start[]> {
    const { view: own, sources, servers } = this.state;
    const starts: Start[] = [...paths, ...sources].map((each) => ({ ...each, view: own }));
    const tables = new Set([own.table]);
    for (const server of servers.filter(({ pid }) => !ignored.includes(pid))) {
      const view = this.viewOf(server);
      if (!managed.includes(server.pid)) {
        const files = await this.follow(configFilesOf(server).map((path) => ({ path, by: '', view })));
        const command = shell`grep -ah '' ${files.map(({ real }) => view.root + real)}`;
        const [config = ''] = await this.read([
          `config() { ${command} || [ $? = 1 ]; }; ${server.cwd ? 'checked' : ''} config`,
        ]);
        starts.push(...serverPaths(server, config).map((each) => ({ ...each, view })));
      } else if (!tables.has(view.table)) {
        tables.add(view.table);
        starts.push(...paths.map((each) => ({ ...each, mounts: undefined, view })));
      }
    }
    return starts;
  }

  /** Follows the paths, then the links in their directories, and so on. */
  private async withLinks(starts: Start[], searched = new Set<string>()): Promise<Trail[]> {
    if (starts.length === 0) return [];
    const trails = await this.follow(starts);
    const dirOf = ({ view, real }: Trail): string => view.root + real;
    const keyOf = (trail: Trail): string => `${trail.search} ${dirOf(trail)}`;
    const due = trails.filter(
      (each) =>
        each.search &&
        !searched.has(keyOf(each)) &&
        this.follower.identity(each.view, each.real)?.type === 'd',
    );
    const dirs = [...groupBy(due, keyOf).values()].flatMap((same) => same.slice(0, 1));
    for (const each of dirs) searched.add(keyOf(each));
    const records = await this.walk(
      dirs.map((each, at) => {
        const depth = each.search === 'tree' ? [] : ['-maxdepth', '1'];
        return shell`checked find ${dirOf(each)} -mindepth 1 ${depth} '(' ${OF_FILE_SYSTEM} -o -name '*.deck-*' ')' -prune -o -type l -printf '${at}/%P\\0'`;
      }),
    );
    const links = records.flatMap((record): Start[] => {
      const dir = dirs[Number.parseInt(record, 10)];
      if (!dir) return [];
      const { view, mounts, by, search } = dir;
      const path = dir.path + record.slice(record.indexOf('/'));
      return [{ view, mounts, by, path, search: search === 'tree' ? search : undefined }];
    });
    return [...trails, ...(await this.withLinks(links, searched))];
  }

  /** Returns the name that a stored file has below a target, if it is there. */
  private bySource(target: DirectoryToCheck, file: Stored | undefined): string | undefined {
    const { stored, sharedAs, kernel, path } = target;
    if (!file) return undefined;
    if (sharedAs && isNetworked(file.mount)) {
      const remote = exportedPath(file);
      // A server can export one directory under several paths, but Deck's own names stay recognisable.
      const alike = withParents(remote).find((dir) => /\.deck-[^/]*$/.test(dir) && path.endsWith(dir));
      return rebased(remote, alike ?? sharedAs, path);
    }
    const isSameDevice = kernel === this.state.kernel && stored?.mount.device === file.mount.device;
    return stored && isSameDevice ? rebased(file.path, stored.path, path) : undefined;
  }

  private byInode(target: DirectoryToCheck, view: View, path: string): string | undefined {
    const same = withParents(path).find((dir) => {
      const file = this.follower.identity(view, dir);
      if (file?.inode !== target.inode) return false;
      // Each client of a file server numbers its devices itself.
      if (target.sharedAs && file.changed === target.changed) return true;
      return target.kernel === this.state.kernel && file.device === target.device;
    });
    return same && rebased(path, same, target.path);
  }

  private inside(targets: DirectoryToCheck[], view: View, path: string): string[] {
    const stored = storedAt(view.table, path);
    return targets.flatMap(
      (target) => this.bySource(target, stored) ?? this.byInode(target, view, path) ?? [],
    );
  }

  /** Returns the mounts of the targets' files, and those on them. */
  private mounts(targets: DirectoryToCheck[]): Use[] {
    return [...groupBy([...this.state.tables], ([, table]) => table)].flatMap(([table, [[pid]]]) => {
      const byId = new Map(table.map((mount) => [mount.id, mount]));
      const covered = ({ parent, point }: MountEntry): Stored | undefined => {
        const below = byId.get(parent);
        return below && storedAt([below], point);
      };
      return table.flatMap((mount) => {
        const by = `mount ${mount.point}${pid === 'self' ? '' : ` (pid ${pid})`}`;
        const usesOf = (file: Stored | undefined, kind: Use['kind']): Use[] =>
          targets.flatMap((target) => this.bySource(target, file) ?? []).map((path) => ({ path, by, kind }));
        return [...usesOf({ mount, path: mount.root }, 'mount'), ...usesOf(covered(mount), 'mount-point')];
      });
    });
  }

  /** A process reaches a target under the target's own name, or through a mount of it. */
  private async openFiles(targets: DirectoryToCheck[], ignored: number[]): Promise<Use[]> {
    const { tables, view, servers } = this.state;
    const points = [...new Set(tables.values())]
      .flat()
      .filter((mount) => targets.some((target) => this.bySource(target, { mount, path: mount.root })))
      .map(({ point }) => point);
    const names = [
      ...new Set([...targets.map(({ path }) => path), ...points].map((path) => posix.basename(path))),
    ];
    const mapped = servers.map(({ pid }) => `/proc/${pid}/map_files`);
    const { records, errors } = await this.reader(
      batches(names).map((some) => {
        const tests = some
          .flatMap((name) => ['-o', '-lname', `*/${name.replace(/[*?[\\]/g, '\\$&')}*`])
          .slice(1);
        return shell`checked find /proc/[0-9]*/fd /proc/[0-9]*/exe /proc/[0-9]*/cwd ${mapped} -maxdepth 1 '(' ${tests} ')' ! -lname '* (deleted)' -printf '%Y %p %l\\0'`;
      }),
    );
    // Processes end, and those of other users are closed.
    this.failures.push(...errors.filter((error) => !error.includes('/proc/')));
    return records.flatMap((record) => {
      const [, type, pid = '', file] = /^(.) \/proc\/(\d+)\S+ (\/.*)$/s.exec(record) ?? [];
      if (!file || ignored.includes(Number(pid))) return [];
      const table = tables.get(pid) ?? view.table;
      const isOwn = table === view.table || !storedAt(table, '/');
      return this.inside(targets, isOwn ? view : { table, root: `/proc/${pid}/root` }, file).map(
        (path): Use => ({ path, by: `pid ${pid}`, kind: type === 'd' ? 'visit' : 'file' }),
      );
    });
  }
}
