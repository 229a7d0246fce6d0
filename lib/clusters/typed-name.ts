import { AppError } from '@/lib/errors';
import type { Text } from '@/lib/text';

/** The remedy for a missing confirmation that the page did not ask for. */
export const reviewAgain = {
  en: 'Confirm the operation in the dialog. If you see no confirmation field or checkbox, the dialog is out of date: close it and open it again.',
  zh: '请在对话框中确认操作。若没有用于确认的输入框或复选框，说明对话框内容已过时，请关闭后重新打开。',
};

/** Returns the prompt to type a name, which guards against accidental actions. */
export const typeName = (name: string): Text => ({
  en: `To confirm, type the cluster name “${name}”.`,
  zh: `请输入集群名称 ${name} 以确认。`,
});

/** Throws `code` unless the cluster's name was typed. The server checks this, not just the page. */
export function requireName(code: string, name: string, typed: string | undefined): void {
  if (typed !== name) throw new AppError(code, { ...typeName(name), remedy: reviewAgain });
}
