import { expect } from 'vitest';
import type { Finding } from '@/lib/core/findings/finding';
import { updateHost } from '@/lib/inventory/hosts/add-hosts';
import { checkHosts } from '@/lib/inventory/hosts/check-hosts';
import { launchCommands } from '@/lib/operations/launch-commands/operation';
import { launchView } from '@/lib/operations/launch-commands/view';
import { db } from '@/lib/platform/db/client';
import { ended } from '@/lib/testing/runs/plans';
import { admin, beginAccepting } from '@/lib/testing/world';
import { hosts, onHost } from '../support/hosts';
import { until } from '../support/poll';
import { setUpByHand } from '../support/typing';
import type { Baseline } from './baseline';
import { addCredential } from './deck';
import type { Scene } from './scene';

const textOf = ({ message, seen, remedy }: Finding): string => [message.en, seen, remedy?.en].join('\n');

const matches = (text: string, pattern: RegExp): string[] => [
  ...new Set([...text.matchAll(pattern)].map(([, found = '']) => found)),
];

/** Returns the IP address of a finding's host, which the finding may call by its name. */
const hostOf = ({ host = '' }: Finding): string =>
  hosts.find((address) => `h${address.split('.').at(-1)}` === host) ?? host;

const pidsIn = (finding: Finding): string[] =>
  matches(textOf(finding), /(?:^|\b(?:pid|process) )(\d+)(?![\d.])/gim);

/** Does what the remedies of blockers say. It uses only the hosts, processes and commands that a finding names. */
export class Remedies {
  /** Restarts what a remedy has stopped for one operation. */
  private readonly paused = new Map<string, () => Promise<unknown>>();

  constructor(
    private readonly scene: Scene,
    private readonly baseline: Baseline,
  ) {}

  async follow(clusterId: string, blockers: Finding[]): Promise<void> {
    const byRule: Record<string, (findings: Finding[]) => Promise<void>> = {
      'LAUNCH-WATCHDOG': (findings) => this.pauseWatchdogs(findings),
      'LAUNCH-BYSTANDER': (findings) => this.stopBystanders(findings),
      'LAUNCH-UNKNOWN': (findings) => enterProposedCommands(clusterId, findings),
      'LAUNCH-COMMAND-ROOT': giveSudo,
      'SYSTEMD-NEEDS-ROOT': giveSudo,
      'LAUNCH-SUPERVISOR': giveSudo,
    };
    for (const rule of new Set(blockers.map((each) => each.rule)))
      await (byRule[rule] ?? runPrinted)(blockers.filter((each) => each.rule === rule));
  }

  async resumePaused(): Promise<void> {
    for (const resume of this.paused.values()) await resume();
    this.paused.clear();
  }

  /** The watchdog of a host that nodes have left must not start them again. */
  keepPaused(host: string): void {
    for (const key of this.paused.keys()) if (key.startsWith(`${host} `)) this.paused.delete(key);
  }

  private async pauseWatchdogs(findings: Finding[]): Promise<void> {
    for (const finding of findings) {
      const host = hostOf(finding);
      const printed = /“(kill [^”]+)”/.exec(finding.remedy?.en ?? '')?.[1];
      if (printed) {
        await onHost(host, printed);
        continue;
      }
      const timers = matches(textOf(finding), /([\w.@-]+\.timer)\b/g);
      const loops = pidsIn(finding);
      expect([...timers, ...loops], `names no watchdog: ${textOf(finding)}`).not.toEqual([]);
      for (const timer of timers) {
        await onHost(host, `systemctl stop ${timer}`);
        this.paused.set(`${host} ${timer}`, () => onHost(host, `systemctl start ${timer}`));
      }
      await terminate(host, loops);
    }
  }

  private async stopBystanders(findings: Finding[]): Promise<void> {
    const { other } = this.scene;
    await this.baseline.changeBystanders(async () => {
      for (const finding of findings) await terminate(hostOf(finding), pidsIn(finding));
    });
    if (other) this.paused.set('other', () => this.baseline.changeBystanders(() => setUpByHand(other.start)));
  }
}

async function terminate(host: string, pids: string[]): Promise<void> {
  for (const pid of pids) await onHost(host, `[ ! -e /proc/${pid} ] || kill ${pid}`);
  for (const pid of pids)
    await until(
      `process ${pid} on ${host} exits`,
      async () => !(await onHost(host, `readlink /proc/${pid}/exe; true`)),
    );
}

async function enterProposedCommands(clusterId: string, findings: Finding[]): Promise<void> {
  // The supervisor runs as root. Without sudo, Deck can neither read its directory nor run its commands.
  if ((await launchView(clusterId)).some(({ proposal }) => !proposal)) await giveSudo(findings);
  const asked = (await launchView(clusterId)).filter(({ alias }) =>
    findings.some((each) => each.alias === alias),
  );
  expect(
    asked.filter(({ proposal }) => !proposal),
    'nodes without proposed commands',
  ).toEqual([]);
  const nodes = asked.map(({ alias, proposal }) => ({ alias, commands: proposal, accepted: [] }));
  const run = await ended(await beginAccepting(launchCommands, { clusterId, nodes }, admin));
  expect(run.status, JSON.stringify(run.error)).toBe('succeeded');
}

/** Gives the hosts a login that has sudo and works as the same user. */
async function giveSudo(findings: Finding[]): Promise<void> {
  const credential = await db().credential.findFirst({ where: { name: 'work-as' } });
  const credentialId = credential?.id ?? (await addCredential('work-as'));
  const named = await db().host.findMany({ where: { address: { in: findings.map(hostOf) } } });
  for (const { id, name } of named) await updateHost({ id, name, credentialId }, admin);
  await checkHosts(named.map(({ id }) => id));
}

/** Runs as root the command that each remedy prints. */
async function runPrinted(findings: Finding[]): Promise<void> {
  for (const finding of findings) {
    const remedy = finding.remedy?.en ?? '';
    const command = (/as root on \S+: (.+)/.exec(remedy) ?? /^Run “(.+?)”/.exec(remedy))?.[1];
    if (!command) throw new Error(`cannot follow the remedy of ${JSON.stringify(finding)}`);
    await onHost(hostOf(finding), command);
  }
}
