import 'server-only';
import pMap from 'p-map';
import { AT_ONCE, startSettings } from '@/lib/cluster/plugins/inventory';
import { readScript } from '@/lib/cluster/plugins/probe';
import { candidates } from '@/lib/cluster/plugins/survey';
import { SCRIPTS } from '@/lib/cluster/plugins/view';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import { onHost } from '@/lib/cluster/revisions/read-files';
import type { ConfigView } from '@/lib/cluster/revisions/types';
import { asCannotTell } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { tokensOf } from '@/lib/inventory/plugins/script-loads';
import type { HostConnection } from '@/lib/protocols/ssh/types';

async function firstOf(conn: HostConnection, paths: string[]): Promise<string[]> {
  for (const path of paths) {
    const text = await readScript(conn, path);
    if (text !== undefined) return tokensOf(text);
  }
  return [];
}

const unreadScripts = (host: string, { because, seen }: CannotTell): Finding =>
  finding.info('WORK-SCRIPTS-UNREAD', {
    en: `Deck could not read the start-up scripts on ${host}, so it cannot tell what they bring back after a restart. ${because.en}`,
    zh: `Deck 无法读取 ${host} 上的启动脚本，因此无法确定重启后哪些内容会由脚本恢复。${because.zh}`,
    host,
    seen,
    remedy: {
      en: 'Let Deck’s user read the scripts and review again, or check them yourself.',
      zh: '请允许 Deck 所用的用户读取这些脚本后重新检查，或自行核对脚本。',
    },
  });

/** Returns the tokens of these nodes' start-up scripts. A node whose scripts cannot be read is left out, so its work stays a hazard, and a note says why. */
export async function readStartScripts(
  installations: ResolvedInstallation[],
  aliases: Set<string>,
  config: ConfigView,
): Promise<{ tokens: Map<string, string[]>; notes: Finding[] }> {
  const notes: Finding[] = [];
  const found = new Map<string, string[]>();
  await pMap(
    installations,
    async (at) => {
      const nodes = nodesIn(at).filter(({ alias }) => aliases.has(alias));
      if (nodes.length === 0) return;
      await onHost(at.hostId, async (conn) => {
        for (const node of nodes) {
          const configured = { node, settings: startSettings(node, config) };
          const tokens = (
            await Promise.all(SCRIPTS.map((name) => firstOf(conn, candidates(at, configured, name))))
          ).flat();
          // A container's scripts may be in its image.
          if (tokens.length > 0 || !at.project) found.set(node.alias, tokens);
        }
      }).catch((error: unknown) => notes.push(unreadScripts(at.address, asCannotTell(error))));
    },
    { concurrency: AT_ONCE },
  );
  return { tokens: found, notes };
}
