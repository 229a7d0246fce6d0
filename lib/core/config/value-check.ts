import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import type { Parameter } from './catalogue';

export interface ValueProblem {
  text: Text;
  /** False if the node starts anyway, or might: a fraction for an integer, different letter case, or no value. */
  certain: boolean;
  /** The value to write instead. */
  suggested?: string;
  /** The text ends with `WILL_NOT_START`. */
  stopsStart?: true;
}

const NUMBER = /^[+-]?(\d{1,18}(\.\d{1,18})?|\.\d{1,18})$/;
const INTEGER = /^[+-]?\d+$/;
/** The largest INT and LONG. One below their negatives is DolphinDB's null. */
const LARGEST: Partial<Record<Parameter['type'], bigint>> = { int: 2n ** 31n - 1n, long: 2n ** 63n - 1n };
/** Below this, the emergency area and the reserve do not fit even with the 256 MB that the page of setMaxMemSize gives. */
const LEAST_MEMORY_GB = 0.625;
const BOOL = new Set(['0', '1', 'true', 'false']);

/** Validates a value against its parameter's type, choices and range. */
export function checkValue(parameter: Parameter, value: string): ValueProblem | undefined {
  if (value === '') {
    return {
      text: { en: `${parameter.name} has no value`, zh: `${parameter.name} 没有取值` },
      certain: false,
    };
  }
  const [, bare = ''] = /^([\w.+-]+)\s*#/.exec(value) ?? [];
  const isTyped = parameter.enum !== undefined || !['string', 'path', 'list'].includes(parameter.type);
  if (bare !== '' && isTyped) return checkValue(parameter, bare) ?? commentProblem(parameter.name, bare);
  if (parameter.type === 'bool') return boolProblem(parameter.name, value);
  if (parameter.enum) return enumProblem(parameter, parameter.enum.map(String), value);
  if (parameter.type === 'int' || parameter.type === 'long' || parameter.type === 'double') {
    return numberProblem(parameter, value);
  }
  return formProblem(parameter, value);
}

export const WILL_NOT_START: Text = {
  en: '. According to DolphinDB’s documentation, the node will not start',
  zh: '。按 DolphinDB 文档，节点将无法启动',
};

const FORMS: Record<NonNullable<Parameter['form']>, { fits: (value: string) => boolean; rule: Text }> = {
  positive: { fits: (value) => Number(value) > 0, rule: { en: 'be greater than 0', zh: '应大于 0' } },
  'power-of-two': {
    fits: (value) => Number.isInteger(Math.log2(Number(value))),
    rule: { en: 'be a power of 2, such as 512 or 2048', zh: '应为 2 的幂，例如 512 或 2048' },
  },
  'memory-limit': {
    fits: (value) => Number(value) === 0 || Number(value) >= LEAST_MEMORY_GB,
    rule: {
      en: `be 0 (no limit) or at least ${LEAST_MEMORY_GB} GB, to hold the memory that DolphinDB reserves`,
      zh: `应为 0（不限制）或不小于 ${LEAST_MEMORY_GB} GB，以容纳 DolphinDB 的预留内存`,
    },
  },
  'no-scheme': {
    fits: (value) => !/^https?:\/\//i.test(value),
    rule: { en: 'be written without http:// or https://', zh: '不能包含 http:// 或 https://' },
  },
};

function formProblem({ name, form }: Parameter, value: string): ValueProblem | undefined {
  if (!form || FORMS[form].fits(value)) return undefined;
  const { en, zh } = FORMS[form].rule;
  return {
    text: { en: `${name} must ${en}, not ${show(value)}`, zh: `${name} ${zh}，当前为 ${show(value)}` },
    certain: true,
  };
}

/** Returns the value that the server uses: it drops the fraction of a parameter that takes whole numbers. */
export function effectiveValue(parameter: Parameter | undefined, value: string): string {
  const whole = parameter?.type === 'int' || parameter?.type === 'long';
  return whole && NUMBER.test(value) && !INTEGER.test(value)
    ? String(BigInt(Math.trunc(Number(value))))
    : value;
}

function commentProblem(name: string, suggested: string): ValueProblem {
  return {
    text: {
      en: `${name} has a comment after its value. The server may read the comment as part of the value. Move the comment to its own line`,
      zh: `${name} 的取值后面带有注释，可能被当作取值的一部分；请将注释单独写成一行`,
    },
    certain: false,
    suggested,
  };
}

function fractionProblem(parameter: Parameter, value: string, used: string): ValueProblem {
  const outOfRange = numberProblem(parameter, used);
  const explanation = {
    en: `${parameter.name} takes a whole number${inUnit(parameter)}, so the server reads ${value} as ${used}`,
    zh: `${parameter.name} 只接受整数：服务器会把 ${value} 当作 ${used}`,
  };
  if (!outOfRange) return { text: explanation, certain: false, suggested: used };
  const { en, zh } = outOfRange.text;
  return {
    ...outOfRange,
    text: { en: `${explanation.en}. ${en}`, zh: `${explanation.zh}。${zh}` },
    certain: true,
  };
}

function boolProblem(name: string, value: string): ValueProblem | undefined {
  if (BOOL.has(value.toLowerCase())) return undefined;
  return {
    text: {
      en: `${name} must be true, false, 1 or 0, not ${show(value)}`,
      zh: `${name} 只能是 true、false、1 或 0，当前为 ${show(value)}`,
    },
    certain: true,
  };
}

function enumProblem(parameter: Parameter, choices: string[], value: string): ValueProblem | undefined {
  if (choices.includes(value)) return undefined;
  const other = choices.find((choice) => choice.toLowerCase() === value.toLowerCase());
  return {
    text: {
      en: `${parameter.name} must be ${other ?? `one of ${choices.join(', ')}`}, not ${show(value)}`,
      zh: `${parameter.name} 应为 ${other ?? choices.join('、')}，当前为 ${show(value)}`,
    },
    certain: other === undefined,
    ...(other !== undefined && { suggested: other }),
  };
}

function numberProblem(parameter: Parameter, value: string): ValueProblem | undefined {
  const used = effectiveValue(parameter, value);
  if (used !== value) return fractionProblem(parameter, value, used);
  const whole = parameter.type !== 'double';
  if (!(whole ? INTEGER : NUMBER).test(value)) {
    return {
      text: {
        en: `${parameter.name} must be ${whole ? 'a whole number' : 'a number'}${inUnit(parameter)}, not ${show(value)}`,
        zh: `${parameter.name} 必须是${whole ? '整数' : '数字'}${parameter.unit ? `（单位 ${parameter.unit}）` : ''}，当前为 ${show(value)}`,
      },
      certain: true,
    };
  }
  const range = missedRange(parameter, whole ? BigInt(value) : Number(value));
  if (!range) return formProblem(parameter, value);
  return {
    text: {
      en: `${parameter.name} must be ${range.en}, not ${show(value)}${parameter.stopsStart ? WILL_NOT_START.en : ''}`,
      zh: `${parameter.name} 应${range.zh}，当前为 ${show(value)}${parameter.stopsStart ? WILL_NOT_START.zh : ''}`,
    },
    certain: true,
    ...(parameter.stopsStart && { stopsStart: true }),
  };
}

function inUnit(parameter: Parameter): string {
  return parameter.unit ? ` (${parameter.unit})` : '';
}

/** Returns the range in words, if the number is outside it. */
function missedRange(parameter: Parameter, number: number | bigint): Text | undefined {
  const largest = LARGEST[parameter.type] ?? Number.MAX_VALUE;
  const { min = -largest, max = largest } = parameter;
  if (number >= min && number <= max) return undefined;
  if (parameter.min !== undefined && parameter.max !== undefined)
    return { en: `between ${min} and ${max}`, zh: `在 ${min} 到 ${max} 之间` };
  if (number < min) return { en: `at least ${min}`, zh: `不小于 ${min}` };
  return { en: `at most ${max}`, zh: `不大于 ${max}` };
}
