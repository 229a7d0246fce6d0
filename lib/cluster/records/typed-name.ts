import { AppError } from '@/lib/core/errors';
import type { Finding } from '@/lib/core/finding';
import type { Remedy } from '@/lib/core/text';

/** The remedy for a missing confirmation that the page did not ask for. */
export const reviewAgain = {
  en: 'Review the operation again and confirm it. In the API, send `consent`. On the command line, use --yes or --confirm, and --accept for each hazard.',
  zh: '请重新检查并确认该操作。通过 API 调用时请提供 `consent`；在命令行中请使用 --yes 或 --confirm，并用 --accept 逐项接受风险。',
};

/** Returns the prompt to type a name, which guards against accidental actions. */
export const typeName = (name: string): Remedy => ({
  en: `To confirm, type the cluster name “${name}”.`,
  zh: `请输入集群名称 ${name} 以确认。`,
  targets: ['field consent.word'],
});

/** Throws `code` unless the cluster's name was typed. The server checks this, not just the page. */
export function requireName(code: string, name: string, typed: string | undefined): void {
  if (typed !== name) throw new AppError(code, { ...typeName(name), remedy: reviewAgain });
}

/** Refuses a confirmation of other facts. The code stays the finding's, which scripts rely on. */
export const factsChanged = ({ rule, message, seen }: Finding): AppError =>
  new AppError(rule, {
    en: 'Nothing was deleted or changed, because the facts have changed since the review.',
    zh: '检查之后情况已发生变化，因此未删除或更改任何内容。',
    seen: [message.en, seen].filter(Boolean).join('\n'),
    remedy: {
      en: 'Review the operation again, and confirm what it shows now. If clients keep writing to this data, stop them first.',
      zh: '请重新检查该操作，并确认其当前显示的内容。如有客户端持续写入这些数据，请先停止写入。',
    },
  });
