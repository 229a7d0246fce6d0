import { loginOf } from '@/lib/cluster/installations/launch/inspect';
import {
  hasDefaults,
  inspectNode,
  recordOf,
  saveLaunch,
  settingsFor,
  templateFor,
} from '@/lib/cluster/installations/launch/records';
import { replayScript } from '@/lib/cluster/installations/launch/replay';
import type { ProcessSettings } from '@/lib/cluster/installations/launch/settings';
import { fallbackOutputOf } from '@/lib/cluster/installations/launch/start-record';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { asRoot } from '@/lib/cluster/installations/process/systemd';
import { unitPath } from '@/lib/cluster/installations/process/systemd-unit';
import { briefly } from '@/lib/cluster/installations/remote';
import type { UnitArgs } from '@/lib/cluster/rollout/args';
import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';

/** Returns the files that give one of Deck's units the settings of the process that it replaces. */
export function settingsFiles(unit: string): { dir: string; dropIn: string; script: string } {
  const dir = `${unitPath(unit)}.d`;
  return { dir, dropIn: `${dir}/deck-settings.conf`, script: `${dir}/deck-start.sh` };
}

/** Returns the settings that the unit has to preserve. There are none if the node ran with Deck's defaults or under this unit. */
export async function settingsToKeep(ctx: HostContext, { node, unit }: UnitArgs, save: boolean) {
  const found = await inspectNode(ctx, node);
  const live = found && (save ? await saveLaunch(ctx, node, found) : recordOf(node, found));
  const template = live ? { record: live, source: 'own' as const } : await templateFor(ctx, node);
  if (!template || hasDefaults(template.record)) return undefined;
  const { launcher } = template.record;
  if (template.source === 'own' && launcher.kind === 'unit' && launcher.unit === unit) return undefined;
  return { settings: settingsFor(node, template), ownUser: template.source === 'own' };
}

/** Old versions of systemd take one value per limit, so the unit sets the hard limit and the script lowers the soft one. */
function dropInText(
  unit: string,
  { uid, gid, limits, scheduling }: ProcessSettings,
  ownUser: boolean,
): string {
  const { script } = settingsFiles(unit);
  const lines = [
    `# The environment, umask and command line are in ${script}.`,
    '[Service]',
    ...(ownUser ? [`User=${uid}`, `Group=${gid}`] : []),
    'ExecStart=',
    `ExecStart=/usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin /bin/sh ${script}`,
    // The script runs as the node's user, who cannot set negative values.
    ...(scheduling?.nice ? [`Nice=${scheduling.nice}`] : []),
    ...(scheduling?.oomScoreAdj ? [`OOMScoreAdjust=${scheduling.oomScoreAdj}`] : []),
    ...Object.entries(limits).map(
      ([name, [, hard]]) => `Limit${name.toUpperCase()}=${hard.replace('unlimited', 'infinity')}`,
    ),
  ];
  return `${lines.join('\n')}\n`;
}

/** Writes the drop-in and its start script. The script holds the environment, so only the node's user may read it. */
export async function writeSettings(ctx: HostContext, args: UnitArgs): Promise<void> {
  const kept = await settingsToKeep(ctx, args, true);
  if (!kept) return;
  const { settings, ownUser } = kept;
  const { dir, dropIn, script } = settingsFiles(args.unit);
  const { envSplits } = await loginOf(ctx);
  const content = replayScript(settings, {
    fallbackOutput: fallbackOutputOf(args.node),
    envSplits,
    foreground: true,
  });
  const options = { ...briefly(ctx), root: true };
  const owner = ownUser ? String(settings.uid) : `"$(stat -c %u ${quote(pathsOf(args.node).binary)})"`;
  await asRoot(ctx, `mkdir -p -m 755 ${quote(dir)}`);
  await ctx.conn.writeFile(script, content, { ...options, mode: 0o600 });
  await asRoot(ctx, `chown ${owner} ${quote(script)}`);
  await ctx.conn.writeFile(dropIn, dropInText(args.unit, settings, ownUser), { ...options, mode: 0o644 });
  ctx.log({
    en: `wrote ${dropIn}, so that the service starts ${args.node.alias} with the same user, environment and resource limits that the node has now`,
    zh: `${dropIn}：该服务将沿用 ${args.node.alias} 的用户、环境变量和资源限制`,
  });
}
