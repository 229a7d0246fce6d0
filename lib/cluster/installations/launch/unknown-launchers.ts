import type { Text } from '@/lib/core/text';
import type { Inspection } from './inspect';
import { canBeOwnUnit } from './launcher';
import { ancestorsOf, type TableRow } from './process-table';
import { isHelper, isPassThrough, isSessionHost, programOf } from './programs';

/** Something that may restart a node or share its fate, and that Deck cannot control. */
export interface Unknown {
  /** Stays the same across restarts, so that an administrator's decision about it can be stored. */
  key: string;
  kind: 'parent' | 'loop' | 'unit' | 'terminal' | 'namespace';
  /** The process that Deck saw. */
  row: TableRow;
  /** What Deck saw, as a sentence. */
  text: Text;
}

/** A unit's main script and a program of supervisord are stopped before the node, so they cannot restart it. */
function isStoppedWithNode({ unit, supervision }: Inspection, shell: number): boolean {
  return (
    supervision?.child.pid === shell || (unit?.launches === true && !unit.shared && unit.mainPid === shell)
  );
}

function unknownShell(row: TableRow, { file, does }: Inspection['shells'][number]): Unknown | undefined {
  const script = file ?? programOf(row);
  const at = file
    ? { en: `The script ${file} (process ${row.pid})`, zh: `脚本 ${file}（进程 ${row.pid}）` }
    : { en: `A ${script} command (process ${row.pid})`, zh: `一条 ${script} 命令（进程 ${row.pid}）` };
  const found = { key: `script:${script}`, row };
  if (does === 'restarts')
    return {
      ...found,
      kind: 'loop',
      text: {
        en: `${at.en} runs the node in a loop.`,
        zh: `${at.zh}在循环中运行该节点。`,
      },
    };
  if (does === 'ends-others')
    return {
      ...found,
      kind: 'parent',
      text: {
        en: `${at.en} runs the node, and has commands that run when it exits.`,
        zh: `${at.zh}运行该节点，并会在节点退出时执行其他命令。`,
      },
    };
  if (does !== 'unread') return undefined;
  return {
    ...found,
    kind: 'parent',
    text: {
      en: `The node runs under the shell ${script} (process ${row.pid}), whose script Deck cannot read.`,
      zh: `该节点运行在 shell ${script}（进程 ${row.pid}）之下，Deck 无法读取其脚本。`,
    },
  };
}

/** Returns the nearest ancestor that Deck does not understand. What is above a prompt or a session does not matter. */
function unknownParent(found: Inspection): Unknown | undefined {
  const { table, pid, shells, supervision, exitHooks } = found;
  for (const row of ancestorsOf(table, pid)) {
    const shell = shells.find((each) => each.pid === row.pid);
    const isAbove = row.pid === supervision?.child.parent || row.mode || (isSessionHost(row) && !exitHooks);
    if (isAbove || shell?.does === 'prompt') return undefined;
    const isHandled = shell && shell.does !== 'ends-others' && isStoppedWithNode(found, row.pid);
    if (isPassThrough(row) || isHandled) continue;
    const program = row.exe ?? row.name;
    const unknown: Unknown | undefined = shell
      ? unknownShell(row, shell)
      : {
          key: `parent:${programOf(row)}`,
          kind: 'parent',
          row,
          text: {
            en: `The node runs under ${program} (process ${row.pid})${isSessionHost(row) ? ', which has a hook for the end of a pane' : ''}.`,
            zh: `该节点运行在 ${program}（进程 ${row.pid}）之下${isSessionHost(row) ? '，且设置了窗格退出时触发的钩子' : ''}。`,
          },
        };
    if (unknown) return unknown;
  }
  return undefined;
}

/** A daemon that started the node keeps it in its own cgroup, even after the node has detached. */
function unknownUnit({ unit, table }: Inspection): Unknown | undefined {
  const main = unit && table.find(({ pid }) => pid === (unit.mainPid || unit.controlPid));
  if (!unit || !main || main.mode || isHelper(main) || unit.launches || !canBeOwnUnit(unit.unit))
    return undefined;
  const program = main.exe ?? main.name;
  return {
    key: `unit:${unit.unit}`,
    kind: 'unit',
    row: main,
    text: {
      en: `The node runs inside the systemd unit ${unit.unit}, which belongs to ${program} (process ${main.pid}).`,
      zh: `该节点运行在 systemd 服务 ${unit.unit} 中，而该服务属于 ${program}（进程 ${main.pid}）。`,
    },
  };
}

function unitTrigger({ unit, table, pid }: Inspection): Unknown | undefined {
  const row = table.find((each) => each.pid === pid);
  if (!row || !unit?.endsWithProcess || unit.onSuccess.length === 0) return undefined;
  const names = unit.onSuccess.join(', ');
  return {
    key: `trigger:${names}`,
    kind: 'unit',
    row,
    text: {
      en: `When the unit ${unit.unit} stops, systemd triggers ${names}.`,
      zh: `systemd 服务 ${unit.unit} 停止时会触发 ${names}。`,
    },
  };
}

function killsAtStart({ unit, table, pid }: Inspection): Unknown | undefined {
  const row = table.find((each) => each.pid === pid);
  if (!row || !unit?.launches || !unit.startKills) return undefined;
  return {
    key: `start-kills:${unit.unit}`,
    kind: 'unit',
    row,
    text: {
      en: `When the unit ${unit.unit} starts again, it runs a command that kills processes.`,
      zh: `systemd 服务 ${unit.unit} 再次启动时会执行结束进程的命令。`,
    },
  };
}

/** Only the launcher that set up a namespace can set it up again. */
function ownNamespace({ privateView = [], unit, supervision, table, pid }: Inspection): Unknown | undefined {
  const row = table.find((each) => each.pid === pid);
  if (!row || privateView.length === 0 || supervision || (unit?.launches && !unit.shared)) return undefined;
  return {
    key: 'namespace',
    kind: 'namespace',
    row,
    text: {
      en: `The node has its own view of ${privateView.join(', ')}.`,
      zh: `该节点看到的 ${privateView.join('、')} 与主机上的不同。`,
    },
  };
}

/** Returns a short name for what runs a process: its unit and the program above it. Equal across restarts. Pure. */
export function launcherName({ unit, table, pid }: Inspection): string {
  const above = ancestorsOf(table, pid).find((row) => !isHelper(row));
  const names = [unit && canBeOwnUnit(unit.unit) && unit.unit, above && programOf(above)];
  return names.filter(Boolean).join(', ') || '-';
}

/** A terminal without a prompt closes with its command, and the kernel then sends SIGHUP to that command's process group. */
function sharedTerminal(
  { table, pid, shells, hungUp = [] }: Inspection,
  stopped: string[],
): Unknown | undefined {
  const row = table.find((each) => each.pid === pid);
  const hit = hungUp.filter(({ alias }) => !stopped.includes(alias ?? ''));
  if (!row || hit.length === 0 || shells.some(({ does }) => does === 'prompt')) return undefined;
  const names = hit.map((each) => each.alias ?? `${each.mode ?? programOf(each)} (${each.pid})`).join(', ');
  return {
    key: 'terminal',
    kind: 'terminal',
    row,
    text: {
      en: `The node shares a terminal with ${names}. If the terminal closes when the node exits, they are killed.`,
      zh: `该节点与 ${names} 共用一个终端。若终端随节点退出而关闭，这些进程会被结束。`,
    },
  };
}

/** Returns what Deck does not understand about a process's parents, cgroup and terminal. `stopped`: the nodes that will be down by then. Pure. */
export function unknownLaunchers(found: Inspection, stopped: string[] = []): Unknown[] {
  return [
    unknownParent(found),
    unknownUnit(found),
    unitTrigger(found),
    killsAtStart(found),
    ownNamespace(found),
    sharedTerminal(found, stopped),
  ].filter((each) => each !== undefined);
}
