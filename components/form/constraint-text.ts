import { enter } from '@/lib/core/input/rule';
import { EMAIL, REQUIRED, tooShort, WEB_ADDRESS } from '@/lib/core/input/words';
import type { Text } from '@/lib/core/text';

/** Words a constraint of the browser, whose own message is in the browser's language. */
export function constraintText(control: HTMLInputElement): Text {
  const { type, validity, minLength, title, placeholder } = control;
  // Deck's own words, already in the user's language. `title` describes a `pattern`.
  const own = validity.customError ? control.validationMessage : control.pattern && title;
  if (own) return { en: own, zh: own };
  if (type === 'email') return EMAIL;
  if (type === 'url') return WEB_ADDRESS;
  if (type === 'checkbox') return { en: 'Tick this box to continue.', zh: '请先勾选此项。' };
  if (type === 'radio' || type === 'select-one') return { en: 'Choose an option.', zh: '请选择一项。' };
  if (minLength > 1) return tooShort(minLength);
  return placeholder && type !== 'password' ? enter({ en: 'a value', zh: '内容' }, placeholder) : REQUIRED;
}
