import type { Tone } from '@/components/ui/badge';
import type { RequestState } from '@/lib/change-control/schemas';
import type { Text } from '@/lib/text';

export const stateWords: Record<RequestState, { tone: Tone; text: Text }> = {
  pending: { tone: 'attention', text: { en: 'waiting for approval', zh: '待审批' } },
  scheduled: { tone: 'starting', text: { en: 'scheduled', zh: '待执行' } },
  started: { tone: 'running', text: { en: 'started', zh: '已开始' } },
  rejected: { tone: 'stopped', text: { en: 'rejected', zh: '已驳回' } },
  withdrawn: { tone: 'stopped', text: { en: 'withdrawn', zh: '已撤回' } },
  expired: { tone: 'stopped', text: { en: 'expired', zh: '已过期' } },
  void: { tone: 'failed', text: { en: 'no longer valid', zh: '已失效' } },
  missed: { tone: 'failed', text: { en: 'missed', zh: '已错过' } },
  blocked: { tone: 'failed', text: { en: 'blocked', zh: '被阻止' } },
};
