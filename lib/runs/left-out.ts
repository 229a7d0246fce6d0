import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';

/** Throw it to end a step as skipped, with the reason, and let the run continue. A later step must then fail the run. */
export const stepLeftOut = (what: Text, seen?: string): AppError =>
  new AppError('STEP-LEFT-OUT', {
    en: `Deck left out ${what.en} and continued with the rest.`,
    zh: `Deck 已跳过 ${what.zh}，继续执行其余部分。`,
    remedy: {
      en: 'Fix the cause that the details or the run’s log name, then start the operation again.',
      zh: '请根据详情或任务日志排除原因，然后重新执行该操作。',
    },
    ...(seen && { seen }),
  });
