import type { Consent } from '@/lib/core/findings/consent';
import { needsToken, outdatedTokens, tokensOf } from '@/lib/core/findings/consent';
import { forbids, isHazard } from '@/lib/core/findings/finding';
import { type Environment, environmentMark } from '@/lib/core/names/cluster-environment';
import type { Locale, Remedy, Text } from '@/lib/core/text';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import { type Asked, consentOf, missingFlags, unaccepted } from './consent';
import type { Context } from './context';
import { EXIT, Failure } from './failure';
import { explainingInterrupt } from './interrupt';
import { answerTo } from './prompt';

interface Question {
  /** Printed above the prompt. */
  about?: string;
  prompt: Text;
  /** The text to type. Without it, the answer is yes or no. */
  word?: string;
}

const NOT_STARTED: Text = {
  en: 'The operation was not confirmed, so it has not started.',
  zh: '操作未经确认，因此没有启动。',
};

export const notConfirmed = (remedy: Remedy | undefined): Failure =>
  new Failure({ code: 'CLIENT-UNCONFIRMED', text: NOT_STARTED, remedy }, EXIT.rejected);

/** Gives a refused start the flags that it lacks. People have just read the review, so they are not told it again. */
export function refusal({ problem, exitCode }: Failure, review: Asked, flags: Flags): Failure {
  const whole = { ...problem, remedy: missingFlags(review, flags) };
  const { code } = problem;
  const isRepeat = code === 'CLIENT-UNCONFIRMED' || review.findings.some(({ rule }) => rule === code);
  const text = outdatedTokens(review.findings, consentOf(flags)).length > 0 ? problem.text : NOT_STARTED;
  const brief = { code, text, remedy: missingFlags(review, flags, true) };
  return new Failure(whole, exitCode, false, isRepeat ? brief : whole);
}

/** Throws the review's first blocker. Sent to Deck, the start could succeed unconfirmed if the blocker had just cleared. */
export function requireUnblocked({ findings }: Asked): void {
  const blocker = findings.find(forbids);
  if (blocker)
    throw new Failure({ code: blocker.rule, text: blocker.message, remedy: blocker.remedy }, EXIT.rejected);
}

function questionsOf(review: Asked, { flags, out }: Context): Question[] {
  const { word } = review;
  const hazards = unaccepted(review, flags)
    .filter(isHazard)
    .map(({ rule, message, accept }) => ({
      about: `${rule}: ${out.t(message)}`,
      prompt:
        accept === 'answer'
          ? { en: 'Do you confirm this? [y/N] ', zh: '是否确认？[y/N] ' }
          : { en: 'Accept this risk? [y/N] ', zh: '是否接受此风险？[y/N] ' },
    }));
  const isConfirmed = word ? flags.confirm === word : flags.yes;
  if (isConfirmed && outdatedTokens(review.findings, consentOf(flags)).length === 0) return hazards;
  if (!word) return [...hazards, { prompt: { en: 'Continue? [y/N] ', zh: '是否继续？[y/N] ' } }];
  const about = out.t({ en: `Type “${word}” to confirm.`, zh: `请输入“${word}”以确认。` });
  return [...hazards, { about, prompt: { en: '> ', zh: '> ' }, word }];
}

const NO_TERMINAL: Text = {
  en: '--interactive needs a terminal to ask, so nothing has started.',
  zh: '--interactive 需要终端才能询问，因此操作没有启动。',
};

function noTerminal(review: Asked, flags: Flags): UsageError {
  const missing = missingFlags(review, flags, true);
  const lines = (locale: Locale): string => [NO_TERMINAL[locale], missing?.[locale] ?? []].flat().join('\n');
  return new UsageError({ en: lines('en'), zh: lines('zh') });
}

/** The review may have scrolled away, so each prompt names the environment again. */
async function ask(questions: Question[], { environment }: Asked, { out }: Context): Promise<void> {
  const mark = environment ? `${out.t(environmentMark(environment))} ` : '';
  for (const { about, prompt, word } of questions) {
    out.progress(about ? `\n${about}` : '');
    const answer = await answerTo(mark + out.t(prompt));
    if (answer === undefined) out.progress('');
    if (word ? answer === word : /^(y|yes|是)$/i.test(answer ?? '')) continue;
    throw notConfirmed({
      en: `To go ahead, repeat the command and type “${word ?? 'y'}”.`,
      zh: `如需执行，请重新运行命令并输入“${word ?? 'y'}”。`,
    });
  }
}

/** Returns the consent in the flags. With --interactive it asks for the rest, and throws unless the user gives it all. */
export async function obtainConsent(review: Asked, context: Context): Promise<Consent> {
  if (!context.flags.interactive) return consentOf(context.flags);
  requireUnblocked(review);
  const questions = questionsOf(review, context);
  const canAsk = process.stdin.isTTY && !process.stdin.readableEnded;
  if (questions.length > 0 && !canAsk) throw noTerminal(review, context.flags);
  if (questions.length > 0)
    await explainingInterrupt(
      context,
      () => [NOT_STARTED],
      () => ask(questions, review, context),
    );
  return { accepted: tokensOf(review.findings.filter(needsToken)), word: review.word, routine: true };
}

/** With --interactive, asks before a change that has no review. */
export async function askToContinue(context: Context, environment: Environment | undefined): Promise<void> {
  await obtainConsent({ findings: [], environment }, context);
}
