import { joined } from '@/lib/cluster/workloads/words';
import type { Text } from '@/lib/core/text';
import type { ClientEffect } from '@/lib/runs/declaration';

export const MAX_NAMES = 6;

export function some(names: string[]): Text {
  const first = names.slice(0, MAX_NAMES);
  const more = names.length - first.length;
  return {
    en: `${first.join(', ')}${more > 0 ? ` and ${more} more` : ''}`,
    zh: `${first.join('、')}${more > 0 ? ` 等（共 ${names.length} 个）` : ''}`,
  };
}

export const sentences = (...all: (Text | false | undefined)[]): Text =>
  joined(
    all.flatMap((each) => each || []),
    ' ',
    '',
  );

// Several operations declare the same way back, or the same effect on clients.
export const permanent: Text = { en: 'This cannot be undone.', zh: '无法撤销。' };
export const harmless: Text = {
  en: 'Not needed: your tables stay as they are.',
  zh: '无需撤销，现有库表保持不变。',
};
export const noRollback: Text = { en: 'There is no rollback after this.', zh: '此后不能再回退。' };
export const copying: ClientEffect = {
  impact: 'some',
  text: {
    en: 'Writes to a partition can fail while it is being copied, and queries may be slower.',
    zh: '分区复制期间，对该分区的写入可能失败，查询也可能变慢。',
  },
};
export const tableUsers: ClientEffect = {
  impact: 'some',
  text: {
    en: 'Only clients of the affected tables. No node stops.',
    zh: '仅影响使用相关表的客户端，不会停止任何节点。',
  },
};

export const codeIsNotEnough: Text = {
  en: 'A code alone does not accept the permanent loss of rows. Read the review, and give the code with the fingerprint that it shows now.',
  zh: '仅凭代码不能接受数据的永久丢失。请阅读检查结果，并使用其当前显示的带指纹的代码。',
};
