import type { Remedy, Text } from '@/lib/core/text';

/** Returns whether a system error's code or message stands for a failed name lookup. */
export const isLookupFailure = (systemError = ''): boolean => /ENOTFOUND|EAI_\w+/.test(systemError);

/** Explains that the machine that runs Deck cannot resolve the name in `site`, which may have a port. */
export function unresolvedByDeck(site: string): Text & { remedy: Remedy } {
  const name = site.replace(/:\d+$/, '');
  return {
    en: `The machine that runs Deck cannot resolve the name ${name}.`,
    zh: `Deck 所在的机器无法解析主机名 ${name}。`,
    remedy: {
      en: 'Add the name to DNS or to /etc/hosts on that machine. Or edit the host and set “Node ports” to “through SSH”.',
      zh: '请将该名称加入 DNS 或该机器的 /etc/hosts；也可编辑主机，改为通过 SSH 访问节点端口。',
      targets: ['field nodePorts=ssh'],
    },
  };
}
