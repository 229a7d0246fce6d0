import type { ConnectDetails } from '@/lib/api/requests/connect';
import { CLIENT_ACCOUNT, clientLanguages } from '@/lib/core/clients/words';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { UsageError } from '../usage-error';
import type { ClientCommand } from './context';
import { EXIT } from './failure';
import type { Output } from './output';

function printAddresses({ nodes }: ConnectDetails, cluster: string, out: Output): void {
  out.table([
    [
      { en: 'NODE', zh: '节点' },
      { en: 'ROLE', zh: '类型' },
      { en: 'ADDRESS', zh: '地址' },
      'HTTPS',
      { en: 'OTHER ADDRESSES', zh: '其他地址' },
    ],
    ...nodes.map(({ alias, role, address, https, otherAddresses }) => [
      alias,
      role,
      address,
      https ? { en: 'yes', zh: '是' } : { en: 'no', zh: '否' },
      otherAddresses.join(' ') || '-',
    ]),
  ]);
  const command = `${deckCommand.onCluster('connect', cluster)} --code python`;
  out.line({
    en: `\nFor code in ${clientLanguages.join(', ')}, name the language: ${command}`,
    zh: `\n如需客户端代码（${clientLanguages.join('、')}），请指定语言：${command}`,
  });
  out.line(CLIENT_ACCOUNT);
}

/** Prints the addresses for clients or, with --code, only one program. */
export const connect: ClientCommand = async (cluster, { api, out, flags }) => {
  const language = clientLanguages.find((each) => each === flags.code?.toLowerCase());
  if (flags.code !== undefined && !language)
    throw new UsageError({
      en: `--code must be one of: ${clientLanguages.join(', ')}`,
      zh: `--code 只能是以下之一：${clientLanguages.join('、')}`,
    });
  const { id, name } = await api.cluster(cluster);
  const details = await api.get<ConnectDetails>(`/clusters/${id}/connect`);
  if (!language) {
    printAddresses(details, name, out);
    out.result(details);
    return EXIT.ok;
  }
  const code = details.code[language];
  if (code) out.line(code.trimEnd());
  else
    out.progress({
      en: `${name} has no data or compute node. Add one first.`,
      zh: `${name} 没有数据节点或计算节点，请先添加。`,
    });
  out.result({ ...details, code: { [language]: code } });
  return code ? EXIT.ok : EXIT.problem;
};
