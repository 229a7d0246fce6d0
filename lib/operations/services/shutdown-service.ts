import { posix as path } from 'node:path';
import { asRoot } from '@/lib/cluster/installations/process/systemd';
import {
  parseShutdown,
  type ShutdownService,
  shutdownCommand,
  shutdownPaths,
} from '@/lib/cluster/installations/process/systemd-shutdown';
import { briefly, runCheck } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';

/** Returns the files of an agent's shutdown service. */
export function shutdownFiles(
  agentUnit: string,
  service: ShutdownService,
): { path: string; content: string; mode: number }[] {
  const { file, script } = shutdownPaths(agentUnit);
  return [
    { path: script, content: service.script, mode: 0o644 },
    { path: file, content: service.content, mode: 0o644 },
  ];
}

/** True if the service would stop the nodes in order if the host shut down now. */
export async function isShutdownReady(
  ctx: HostContext,
  agentUnit: string,
  service: ShutdownService,
): Promise<boolean> {
  const output = await runCheck(ctx, shutdownCommand(agentUnit), 'inspect the shutdown service');
  return parseShutdown(output, service) === 'ready';
}

/** Returns the commands that activate the service. Nodes outside Deck's units, for example in a login session, would be killed with their unit, so the service is ordered against those units too. */
export function activateCommands(agentUnit: string): string[] {
  const { unit, script, order } = shutdownPaths(agentUnit);
  return [
    'systemctl daemon-reload',
    shell`mkdir -p -m 755 ${path.dirname(order)}`,
    `printf '[Unit]\\nAfter=%s\\n' "$(sh ${quote(script)} unordered | tr '\\n' ' ')" >> ${quote(order)}`,
    shell`chmod 644 ${order}`,
    'systemctl daemon-reload',
    shell`systemctl start --job-mode=ignore-dependencies ${unit}`,
  ];
}

/** Writes and activates the service. No node is affected. */
export async function installShutdown(
  ctx: HostContext,
  agentUnit: string,
  service: ShutdownService,
): Promise<void> {
  await asRoot(ctx, shell`mkdir -p -m 755 ${path.dirname(shutdownPaths(agentUnit).script)}`);
  for (const { path: file, content, mode } of shutdownFiles(agentUnit, service))
    await ctx.conn.writeFile(file, content, { ...briefly(ctx), root: true, mode });
  await asRoot(ctx, activateCommands(agentUnit).join(' && '));
}

/** Returns the commands that remove the service, if it exists. Stopping it stops no node unless the host is shutting down. */
export function removeShutdownCommands(agentUnit: string): string[] {
  const { unit, file, script, order } = shutdownPaths(agentUnit);
  return [
    shell`{ [ ! -e ${file} ] || systemctl stop ${unit}; }`,
    shell`rm -f ${file} ${script} ${order}`,
    shell`{ rmdir ${path.dirname(script)} ${path.dirname(order)} 2>/dev/null || true; }`,
  ];
}
