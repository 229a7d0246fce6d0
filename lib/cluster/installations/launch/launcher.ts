import { ancestorsOf, isWorkerRow, membersOf, type TableRow, type UnitName } from './process-table';
import { isHelper, isMultiplexer } from './programs';

/** A program of supervisord, and the supervisorctl command that reaches it. */
export interface Supervised {
  kind: 'supervisor';
  program: string;
  control: string[];
}

/** What starts a controller or agent. `direct`: a script or a user started it, and nothing supervises it. */
export type Launcher = { kind: 'direct' } | ({ kind: 'unit' } & UnitName) | Supervised;

/** What systemd reports about a unit. */
export interface UnitFacts extends UnitName {
  loaded: boolean;
  /** `active`, `activating`, `inactive`, `failed`, … */
  active: string;
  mainPid: number;
  /** The running ExecStart command of a forking or oneshot unit. */
  controlPid: number;
  /** The line of ExecStart. */
  command?: string | undefined;
  /** The name or number in `User=`. */
  user?: string | undefined;
  type: string;
  pidFile: string;
  restart: string;
  killMode: string;
  /** Stopping it sends SIGTERM to the main process and does nothing else. */
  gentle: boolean;
  /** ExecStopPost may kill processes. */
  postKills: boolean;
  /** ExecStartPre or ExecStartPost sends signals. */
  startKills?: boolean;
  /** Units that systemd stops when this one stops. */
  boundBy: string[];
  /** It was made by systemd-run and has no file. */
  transient: boolean;
  /** The units and actions that systemd triggers after a clean stop. */
  onSuccess: string[];
  cgroup: string;
  /** When it last left the inactive state, in seconds after boot. */
  startedAt: number;
}

/** These run many things. Stopping one would take down far more than a node. `deck-start-…` exists for one start only. */
const SHARED_SERVICES =
  /^(rc[-.]local|cron|crond|cronie|anacron|atd|ssh|sshd|user|getty|serial-getty|cloud-final|supervisor|supervisord|docker|containerd|deck-start-\w+)(@.*)?\.service$/;

/** False for the units that are never a node's own, such as rc-local, cron and ssh. */
export const canBeOwnUnit = (unit: string): boolean =>
  unit.endsWith('.service') && !SHARED_SERVICES.test(unit);

/** How a process relates to a unit. */
export interface UnitRole {
  /** The unit exists to run DolphinDB, so Deck starts the node through it. */
  launches: boolean;
  /** systemd may stop or restart the unit when the process exits. */
  endsWithProcess: boolean;
  /** The unit must stay up: it also runs another controller or agent, or something else depends on it. */
  shared: boolean;
  /** The other DolphinDB processes in its cgroup. */
  others: TableRow[];
}

/** Returns the controllers, agents and standalone servers in a unit. */
export const serversIn = (table: TableRow[], unit: UnitName): TableRow[] =>
  membersOf(table, unit).filter((row) => row.mode && !isWorkerRow(row));

const isWrapper = (row: TableRow) => isHelper(row) || isMultiplexer(row);

/** True if a unit for DolphinDB runs other programs too. Stopping it could end them, and starting it could run them twice. */
export function runsOthers(table: TableRow[], unit: UnitFacts): boolean {
  const isForeign = (row: TableRow) =>
    !row.mode && !isWrapper(row) && !ancestorsOf(table, row.pid).some(({ mode }) => mode);
  const main = table.find(({ pid }) => pid === unit.mainPid);
  return (!main || !isForeign(main)) && membersOf(table, unit).some(isForeign);
}

/** True if stopping the unit would stop another running unit, or delete this one. */
export const mustStayActive = (table: TableRow[], unit: UnitFacts): boolean =>
  unit.transient || unit.boundBy.some((name) => membersOf(table, { ...unit, unit: name }).length > 0);

/** Works out what a unit means for a process in it. Pure. */
export function unitRole(table: TableRow[], pid: number, unit: UnitFacts): UnitRole {
  const main = table.find((row) => row.pid === (unit.mainPid || unit.controlPid));
  const ancestors = ancestorsOf(table, pid);
  const isOurs = (row: TableRow) => row.mode !== undefined || isWrapper(row);
  const others = membersOf(table, unit).filter((row) => row.mode && row.pid !== pid);
  // A daemon that happened to start the node (a CI runner, a cloud agent) is the main process of its own unit.
  const launches = canBeOwnUnit(unit.unit) && unit.loaded && (!main || isOurs(main));
  // Any program above the node may exit with it, unless it is a daemon such as cron or sshd.
  const mayExit = (row: TableRow) => ancestors.includes(row) && (isOurs(row) || canBeOwnUnit(unit.unit));
  const holds = main !== undefined && (main.pid === pid || mayExit(main));
  return {
    launches,
    endsWithProcess: launches || (holds && (others.length > 0 || unit.restart !== 'no')),
    shared: others.some((row) => !isWorkerRow(row)) || runsOthers(table, unit) || mustStayActive(table, unit),
    others,
  };
}
