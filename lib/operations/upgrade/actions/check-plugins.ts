import { z } from 'zod';
import { succeeds } from '@/lib/cluster/installations/on-host';
import { hostAction } from '@/lib/cluster/installations/remote';
import { AppError } from '@/lib/core/errors/errors';
import { shippedCommand } from '@/lib/operations/plugins/commands';
import type { HostContext, Wait } from '@/lib/runs/action';
import { skippable } from '@/lib/runs/wait';

const Args = z.object({ dir: z.string(), names: z.array(z.string()) });

const shipped: Wait = {
  name: 'shipped',
  what: { en: 'proof that the new package has the plugins in use', zh: '确认新安装包含有正在使用的插件' },
  risk: {
    en: 'Nodes that load these plugins may not start after the upgrade, until you install new builds or roll back.',
    zh: '加载这些插件的节点在升级后可能无法启动，直至安装新版插件或回退。',
  },
};

async function requireShipped(ctx: HostContext, dir: string, names: string[]): Promise<void> {
  const missing: string[] = [];
  for (const name of names) if (!(await succeeds(ctx, shippedCommand(dir, name)))) missing.push(name);
  if (missing.length === 0) return;
  throw new AppError('UPGRADE-PLUGIN-NOT-SHIPPED', {
    en: 'The new package lacks plugins that nodes load when they start. This run has stopped no node.',
    zh: '新安装包中缺少节点启动时要加载的插件。本任务尚未停止任何节点。',
    seen: missing.join(', '),
    remedy: {
      en: 'Upload the new builds on the Config → Plugins page. Then replan the remaining steps on the Maintenance → Upgrade page.',
      zh: '请在“配置 → 插件”页上传新版本插件，然后在“运维 → 升级”页重新规划剩余步骤。',
      targets: ['page plugins', 'page upgrade'],
    },
  });
}

/** Verifies that the unpacked package holds the plugins that the nodes need. */
export const checkPlugins = hostAction<z.infer<typeof Args>>({
  name: 'check-plugins',
  impact: 'routine',
  args: Args,
  describe: ({ dir, names }) => ({ commands: names.map((name) => shippedCommand(dir, name)) }),
  async apply(ctx, { dir, names }) {
    await skippable(ctx, shipped, (waiting) => requireShipped(waiting, dir, names));
  },
});
