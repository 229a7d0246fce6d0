import type { Text } from '@/lib/core/text';

/** Labels of audit outcomes. */
export const outcomeWords: Record<string, Text> = {
  ok: { en: 'done', zh: '成功' },
  refused: { en: 'rejected', zh: '已拒绝' },
  begun: { en: 'started', zh: '已开始' },
  failed: { en: 'failed', zh: '失败' },
};
