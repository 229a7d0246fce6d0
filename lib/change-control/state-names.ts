import type { Text } from '@/lib/core/text';
import type { RequestState } from './schemas';

export const stateNames: Record<RequestState, Text> = {
  pending: { en: 'waiting for approval', zh: '待审批' },
  scheduled: { en: 'scheduled', zh: '待执行' },
  started: { en: 'started', zh: '已开始' },
  applied: { en: 'applied', zh: '已生效' },
  rejected: { en: 'rejected', zh: '已驳回' },
  withdrawn: { en: 'withdrawn', zh: '已撤回' },
  expired: { en: 'expired', zh: '已过期' },
  void: { en: 'no longer valid', zh: '已失效' },
  missed: { en: 'missed', zh: '已错过' },
  blocked: { en: 'blocked', zh: '被阻止' },
};

/** Says of which moment a request's review is. */
export const reviewWords = {
  stored: {
    en: 'This review shows the cluster as it was when the request was made.',
    zh: '以下内容是提交申请时的集群状况。',
  },
  current: { en: 'This review shows the cluster as it is now.', zh: '以下内容是集群当前的状况。' },
  changed: { en: 'Changed since the request was made', zh: '提交申请后发生的变化' },
};
