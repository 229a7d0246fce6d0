import { posix } from 'node:path';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

/** A link of a moving node. `from` is the old host and `host` the new one. */
interface About {
  alias: string;
  link: string;
  to: string;
  from: string;
  host: string;
}

const subject = ({ alias, link, to, host }: Omit<About, 'from'>) => ({
  alias,
  host,
  seen: `${link} -> ${to}`,
});

/** The link's text means something else on the new host. */
export function leadsElsewhere(about: About): Finding {
  const { alias, link, to, from, host } = about;
  const command = shell`ln -sfn ${to} ${link}`;
  return finding.error('SETUP-MOVE-LINK', {
    en: `${alias} cannot be moved, because its symbolic link ${link} would lead to a different path on ${host}`,
    zh: `无法迁移 ${alias}：其符号链接 ${link} 在 ${host} 上会指向其他路径`,
    ...subject(about),
    remedy: { en: `Run on ${from}: ${command}`, zh: `请在 ${from} 上执行：${command}` },
  });
}

/** The target is a single file, or a directory that other programs may use. */
export function notCopied(about: About): Finding {
  const { alias, link, to, from, host } = about;
  const parent = posix.dirname(to);
  return finding.error('SETUP-MOVE-LINK-OUTSIDE', {
    en: `The symbolic link ${link} of ${alias} leads to ${to}, which is missing or different on ${host}. Deck does not move it, because other programs may use it`,
    zh: `${alias} 的符号链接 ${link} 指向 ${to}，但 ${host} 上没有该路径或内容不同。其他程序可能也在使用它，因此 Deck 不会迁移`,
    ...subject(about),
    remedy: {
      en: `If the node only reads ${to}, copy it from ${from} into ${parent} on ${host}. If the node writes to it, add a node on ${host} and remove this one instead.`,
      zh: `若节点只读取 ${to}，请将其从 ${from} 复制到 ${host} 的 ${parent} 中。若节点会写入，请改为在 ${host} 上添加节点，再移除此节点。`,
    },
  });
}

/** The target cannot be renamed on the old host. */
export function shared(about: About): Finding {
  const { alias, link, to, from } = about;
  return finding.error('SETUP-MOVE-LINK-SHARED', {
    en: `${alias} cannot be moved, because its symbolic link ${link} leads to ${to}, which is not a directory of its own`,
    zh: `无法迁移 ${alias}：其符号链接 ${link} 指向的 ${to} 并非该节点独占的目录`,
    ...subject(about),
    remedy: {
      en: `If the node does not need the link, delete it on ${from}. Otherwise add a node on the new host and remove this one instead.`,
      zh: `若节点不需要该链接，请在 ${from} 上将其删除。否则请改为在新主机上添加节点，再移除此节点。`,
    },
  });
}

/** The target's path is taken on the new host. */
export function inUse(about: About): Finding {
  const { alias, link, to, from, host } = about;
  const own = `${to}-${alias}`;
  const command = shell`mv -T ${to} ${own} && ln -sfn ${own} ${link}`;
  return finding.error('SETUP-MOVE-LINK-TAKEN', {
    en: `${alias} keeps data in ${to}, behind the symbolic link ${link}, but that directory is already in use on ${host}`,
    zh: `${alias} 通过符号链接 ${link} 将数据存放在 ${to}，但 ${host} 上的该目录已被占用`,
    ...subject(about),
    remedy: {
      en: `Stop ${alias}, run this command on ${from}, and start the node again: ${command}`,
      zh: `请停止 ${alias}，在 ${from} 上执行以下命令，再启动该节点：${command}`,
    },
  });
}

interface Arrival {
  alias: string;
  from: { address: string };
  to: { address: string };
  paths: string[];
  linked?: { link: string; to: string }[];
}

/** Nodes that move to the same host may have links to the same path. */
export function clashes(moves: readonly Arrival[]): Finding[] {
  return moves.flatMap(({ alias, from, to: { address: host }, linked = [] }) => {
    const taken = moves.flatMap((each) =>
      each.alias !== alias && each.to.address === host ? each.paths : [],
    );
    return linked
      .filter(({ to }) => taken.some((path) => isWithin(path, to) || isWithin(to, path)))
      .map((each) => inUse({ ...each, alias, from: from.address, host }));
  });
}

/** A link on the new host stands where the node's directory must be created. */
export function dangling(about: Omit<About, 'from'>): Finding {
  const { alias, link, to, host } = about;
  return finding.error('SETUP-MOVE-LINK-DANGLING', {
    en: `${alias} needs ${link} on ${host}, but that is a symbolic link to ${to}, which does not exist`,
    zh: `${alias} 需要 ${host} 上的 ${link}，但它是符号链接，指向的 ${to} 不存在`,
    ...subject(about),
    remedy: {
      en: `On ${host}, mount or create ${to}, or delete the link.`,
      zh: `请在 ${host} 上挂载或创建 ${to}，或删除该链接。`,
    },
  });
}
