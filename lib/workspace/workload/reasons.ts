// Why a node's queries are missing or incomplete.
import { messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import { configFileOf } from '@/lib/core/topology/roles';

export const noLog = (node: { role: string }): Text => ({
  en: `This node writes no job log. To get one, set perfMonitoring=1 in ${configFileOf(node)}, and restart the node.`,
  zh: `该节点没有写作业日志。如需启用，请在 ${configFileOf(node)} 中设置 perfMonitoring=1，并重启该节点。`,
});

export const notFound = (node: { role: string }): Text => ({
  en: `Deck found no job log for this node. Check that ${configFileOf(node)} has perfMonitoring=1, set jobLogFile to an absolute path, and restart the node.`,
  zh: `Deck 未找到该节点的作业日志。请确认 ${configFileOf(node)} 中已设置 perfMonitoring=1，将 jobLogFile 设为绝对路径，并重启该节点。`,
});

export const noLogin: Text = {
  en: 'Deck only monitors this node’s host, so it cannot read the job log. Add an SSH credential for the host, and rescan the cluster.',
  zh: 'Deck 仅监控该节点所在的主机，无法读取其作业日志。请为该主机添加 SSH 凭据，并重新扫描集群。',
};

export const onlyRecent: Text = {
  en: 'Only the latest queries in its memory are included.',
  zh: '仅包含其内存中最近的查询。',
};

export const startsLate: Text = {
  en: 'Its job log starts after the period does, so earlier queries may be missing.',
  zh: '其作业日志的开始时间晚于该时间段的开始时间，可能缺少更早的查询。',
};

export const misdated: Text = {
  en: 'Its job log has times in the future, so its time zone or clock has changed. Queries from before that change may count in the wrong period.',
  zh: '其作业日志中出现了未来的时间，说明时区或时钟曾被修改。修改之前的查询可能被计入错误的时间段。',
};

export const failed = (error: unknown): Text => messageAndRemedy(toAppError(error));

export const cutShort = (error: unknown): Text =>
  joinTexts(
    { en: 'Deck could read only part of its job log.', zh: 'Deck 只读取了其作业日志的一部分。' },
    failed(error),
  );
