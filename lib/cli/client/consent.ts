import { flagOf } from '@/lib/api/finding-keys';
import type { Review } from '@/lib/api/requests/operation-schemas';
import { quote } from '@/lib/core/commands/quote';
import { type Consent, isCovered, needsToken, outdatedTokens } from '@/lib/core/findings/consent';
import {
  type Finding,
  forbids,
  isHazard,
  isQuestion,
  isRoutine,
  type Question,
} from '@/lib/core/findings/finding';
import type { Environment } from '@/lib/core/names/cluster-environment';
import { type Locale, pick, type Text } from '@/lib/core/text';
import { codeIsNotEnough } from '@/lib/operations/review/words';
import { summaryLines } from '@/lib/runs/outline-view';
import type { Flags } from '../usage';
import type { Context } from './context';

export interface Asked {
  findings: Finding[];
  word?: string | undefined;
  environment?: Environment | undefined;
}

export const consentOf = ({ accept = [], confirm, yes }: Flags): Consent => ({
  accepted: accept,
  word: confirm,
  routine: yes,
});

const notNamed = ({ findings }: Asked, { accept: accepted = [] }: Flags): Question[] =>
  findings.filter(isQuestion).filter((each) => !isCovered(each, { accepted }, undefined));

/** Returns the questions that need a flag besides --confirm. */
export const unaccepted = (review: Asked, flags: Flags): Question[] =>
  notNamed(review, flags).filter((each) => isHazard(each) || (!flags.yes && !review.word));

const acceptFlag = (item: Question): string => `--accept ${quote(flagOf(item))}`;

/**
 * Names the flags that the review still requires, if any. Each hazard has its own line, so that none is copied unread.
 * Right below the review, `isBrief` leaves out their messages.
 */
export function missingFlags(review: Asked, flags: Flags, isBrief = false): Text | undefined {
  const open = unaccepted(review, flags);
  const { word } = review;
  const needsYes = open.some(isRoutine) || (flags.interactive && !flags.yes && !flags['dry-run']);
  const once = word ? word !== flags.confirm && `--confirm ${quote(word)}` : needsYes && '--yes';
  const outdated = outdatedTokens(review.findings, consentOf(flags)).join(', ');
  // A routine deletion does not need its token, but the token limits the confirmation to what the review showed.
  const limits = once || outdated ? notNamed(review, flags).filter(isRoutine).filter(needsToken) : [];
  const shared = [once, ...limits.map(acceptFlag)].filter(Boolean).join(' ');
  const hazards = open.filter(isHazard);
  if (!shared && hazards.length === 0) return undefined;
  const said = [
    outdated && {
      en: `${outdated} does not match what is at stake now, so it does not count.`,
      zh: `${outdated} 与当前涉及的数据不符，因此无效。`,
    },
    hazards.some(({ rule }) => flags.accept?.includes(rule)) && codeIsNotEnough,
    shared && { en: `To confirm, add: ${shared}`, zh: `如需确认，请添加：${shared}` },
    hazards.length > 0 && {
      en: 'Resolve each hazard, or accept it with its own option:',
      zh: '请逐项消除以下风险，或用对应的选项接受：',
    },
  ];
  const hazardLine = (item: Question, locale: Locale): string =>
    `  ${acceptFlag(item)}${isBrief ? '' : `  ${pick(item.message, locale).split(/[:：]?\n/)[0]}`}`;
  const lines = (locale: Locale): string =>
    [
      ...said.flatMap((text) => (text ? text[locale] : [])),
      ...new Set(hazards.map((each) => hazardLine(each, locale))),
    ].join('\n');
  return { en: lines('en'), zh: lines('zh') };
}

const SECTIONS: [Text, (item: Finding) => boolean][] = [
  [{ en: 'Errors:', zh: '错误：' }, forbids],
  [{ en: 'Hazards:', zh: '风险：' }, isHazard],
  [{ en: 'Routine consequences:', zh: '常规影响：' }, isRoutine],
  [{ en: 'Notes:', zh: '提示：' }, (item) => !isQuestion(item) && !forbids(item)],
];

/** Prints a review's summary, then its findings by class. */
export function printSections<F extends Finding>(
  { summary, findings }: Pick<Review, 'summary'> & { findings: F[] },
  print: (findings: F[], context: Context) => void,
  context: Context,
): void {
  const { out } = context;
  if (summary)
    for (const { label, text } of summaryLines(summary))
      out.progress({ ...text, en: `  ${label.en}: ${text.en}`, zh: `  ${label.zh}：${text.zh}` });
  for (const [heading, holds] of SECTIONS) {
    const own = findings.filter(holds);
    if (own.length > 0) out.progress(heading);
    print(own, context);
  }
}
