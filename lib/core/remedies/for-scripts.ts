// Messages are written for the console. This rewords them where they leave through the API or the command line.

import type { Text } from '@/lib/core/text';
import { type Control, controls } from './script-controls';
import { pages } from './script-pages';
import { phrases } from './script-phrases';

const VERB = '[Cc]licks?|[Cc]hoose|[Ss]elect|[Tt]ick|[Cc]lear';
const PAGE = String.raw`(?:the )?(?:cluster’s )?(?:\w+ → (?:Restore points|[\w-]+)(?: page)?|Overview|Replicas on the Data tab|[\w’]+ (?:page|tab|row))`;
/** Where a control is does not matter to a script. */
const BEFORE = `(?:On|Under) ${PAGE}, `;
const AFTER = ` (?:(?:on|under|in) ${PAGE}|above|there)`;

/** Returns a target's name, and how to say "use it". */
function wordsOf(target: string): { name: Text; verb: Text } {
  const [kind, operation, field] = target.split(' ');
  if (kind === 'run')
    return {
      name: {
        en: `the operation ${operation}${field ? ` with ${field}` : ''}`,
        zh: `操作 ${operation}${field ? `（${field}）` : ' '}`,
      },
      verb: { en: 'run', zh: '执行' },
    };
  const verb = operation ? { en: 'call', zh: '调用' } : { en: 'turn on', zh: '开启' };
  return { name: { en: operation ? target : `\`${target}\``, zh: ` ${target} ` }, verb };
}

/** Without `isAdvice`, a label counts only after a verb, because quotes may hold a name that a user chose. */
function replaceControl(text: Text, [label, zhLabel, target]: Control, isAdvice: boolean): Text {
  const { name, verb } = wordsOf(target);
  const optional = isAdvice ? '?' : '';
  const english = new RegExp(`(?:(?:${BEFORE})?(${VERB}) )${optional}“${label}…?”(?:${AFTER})?`, 'g');
  const chinese = new RegExp(
    `(?:(?:在“[^”]*”页?中?)?(点击|选择|取消勾选|勾选))${optional}“${zhLabel}…?”`,
    'g',
  );
  const en = text.en.replace(english, (all, said?: string) => {
    if (!said) return name.en;
    const words = `${/clear/i.test(said) ? 'clear' : verb.en}${said === 'clicks' ? 's' : ''} ${name.en}`;
    return /^[A-Z]/.test(all) ? words.charAt(0).toUpperCase() + words.slice(1) : words;
  });
  const zh = text.zh.replace(
    chinese,
    (_, said?: string) => (said === '取消勾选' ? '关闭' : said ? verb.zh : '') + name.zh,
  );
  return { en, zh };
}

/** Returns a message with routes, operations, fields and flags in place of the console's controls. */
export function scriptText(text: Text, isAdvice: boolean): Text {
  const rephrased = (language: keyof Text) =>
    phrases[language]
      .filter(([, , only]) => isAdvice || !only)
      .reduce((result, [from, to]) => result.replace(from, to), text[language]);
  let result = { en: rephrased('en'), zh: rephrased('zh') };
  for (const control of result.en.includes('“') ? controls : [])
    if (result.en.includes(`“${control[0]}`) && (control[3]?.test(text.en) ?? true))
      result = replaceControl(result, control, isAdvice);
  return result.zh === text.zh ? result : { ...result, zh: result.zh.replace(/ (?=[，。；、])/g, '') };
}

const HINT = ' In the API: ';

/** Returns a remedy that ends with the routes to call, unless it already does. */
export function withRoutes(remedy: Text, routes: string | undefined): Text {
  if (!routes || remedy.en.includes(HINT)) return remedy;
  return { en: `${remedy.en}${HINT}${routes}.`, zh: `${remedy.zh}对应的 API：${routes}。` };
}

function reworded(text: Text, isAdvice: boolean): Text {
  const result = scriptText(text, isAdvice);
  const named = isAdvice ? pages.filter(([page]) => page.test(result.en)) : [];
  return withRoutes(result, named.map(([, target]) => target).join(', '));
}

const MESSAGES = ['text', 'message', 'why'];
/** Errors and findings have such a code. Alerts, which quote users' jobs and logs, do not. */
const CODE = /^[A-Z]/;

const isText = (value: unknown): value is Text =>
  typeof (value as Text | null)?.en === 'string' && typeof (value as Text).zh === 'string';

/** Returns a copy of `value` in which every error and finding is worded for scripts, at any depth. */
export function forScripts<T>(value: T): T {
  if (Array.isArray(value)) return value.map(forScripts) as T;
  if (!value || Object.getPrototypeOf(value) !== Object.prototype) return value;
  const { code, rule } = value as { code?: unknown; rule?: unknown };
  const keys = CODE.test(String(code ?? rule)) ? [...MESSAGES, 'remedy'] : ['remedy'];
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      keys.includes(key) && isText(each) ? reworded(each, key === 'remedy') : forScripts(each),
    ]),
  ) as T;
}
