'use client';

import { type ComponentProps, type ReactNode, useId } from 'react';
import { CheckboxField } from '@/components/ui/field';
import { FindingList } from '@/components/ui/finding-list';
import { TypedWordField } from '@/components/ui/typed-word-field';
import { needsToken, tokenOf, tokensOf } from '@/lib/core/findings/consent';
import { type Finding, forbids, isHazard, isRoutine } from '@/lib/core/findings/finding';
import { byCause, mergeFindings } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Consent as GivenConsent, Review } from '@/lib/operations/operation';

/** What the user has ticked and typed so far. */
export interface Consent {
  routine: boolean;
  /** The ticked hazards, by `tickOf`. */
  ticked: string[];
  word: string;
}

export const noConsent: Consent = { routine: false, ticked: [], word: '' };

type Asked = Pick<Review<unknown>, 'findings' | 'word'>;

/** Two findings can share a token. */
export const tickOf = (item: Finding): string => `${tokenOf(item)}|${item.message.en}`;

/** Returns why the operation cannot start yet, or undefined if it can. */
export function whyNotYet({ findings, word }: Asked, consent: Consent): Text | undefined {
  if (findings.some(forbids)) return { en: 'Fix the errors above first.', zh: '请先修正上述错误。' };
  if (
    (!word && !consent.routine && findings.some(isRoutine)) ||
    findings.some((each) => isHazard(each) && !consent.ticked.includes(tickOf(each)))
  )
    return { en: 'First tick each confirmation.', zh: '请先勾选各确认项。' };
  if (!word || word === consent.word) return undefined;
  return { en: `Type ${word} first.`, zh: `请先输入 ${word}。` };
}

/** Returns the consent to send. The typed word takes the place of the routine tick. */
export function givenConsent(review: Asked, { routine, ticked, word }: Consent): GivenConsent {
  const keyed = review.findings.filter((each) =>
    isRoutine(each) ? needsToken(each) : ticked.includes(tickOf(each)),
  );
  return { accepted: tokensOf(keyed), routine: routine || word === review.word, word };
}

export interface Ticks {
  consent: Consent;
  onChange: (consent: Consent) => void;
}

export type FindingControls = Omit<ComponentProps<typeof FindingList>, 'findings'>;

/** Ticks or clears all findings of one cause. Each is still accepted by its own token. */
export function withCause(consent: Consent, cause: Finding[], isTicked: boolean): Consent {
  const own = cause.map(tickOf);
  return {
    ...consent,
    ticked: [...consent.ticked.filter((each) => !own.includes(each)), ...(isTicked ? own : [])],
  };
}

/** A remedy that neighbouring rows share is shown once, below the last. */
const sharesRemedy = (row: Finding, next: Finding | undefined): boolean =>
  JSON.stringify(row.remedy) === JSON.stringify(next?.remedy);

interface HazardProps extends FindingControls {
  hazards: Finding[];
  /** Absent if the hazards are only listed. */
  ticks: Ticks | false | undefined;
  title?: Text | undefined;
}

/** The hazards of a review, with one row and one checkbox for each cause. */
export function HazardFields({ hazards, ticks, title, ...controls }: HazardProps): ReactNode {
  const t = useT();
  const id = useId();
  const causes = byCause(hazards);
  if (causes.length === 0) return null;
  const open = causes.filter(
    (cause) => ticks && cause.some((each) => !ticks.consent.ticked.includes(tickOf(each))),
  );
  const tick = (cause: Finding[], isTicked: boolean): void => {
    if (ticks) ticks.onChange(withCause(ticks.consent, cause, isTicked));
    const next = isTicked && open.find((each) => each !== cause);
    if (next)
      document
        .getElementById(`${id}-${causes.indexOf(next)}`)
        ?.parentElement?.scrollIntoView({ block: 'nearest' });
  };
  const accepted = causes.length - open.length;
  return (
    <fieldset className="flex min-w-0 flex-col gap-2">
      <legend className="mb-1 font-semibold">
        {t(title ?? { en: 'Hazards', zh: '风险' })}
        {ticks && causes.length > 1 ? (
          <span className="ml-2 font-normal text-muted">
            {t({
              en: `${accepted} of ${causes.length} accepted`,
              zh: `已确认 ${accepted} / ${causes.length} 项`,
            })}
          </span>
        ) : null}
      </legend>
      {causes.map((cause, at) => {
        const rows = mergeFindings(cause);
        const [first = cause[0]] = rows;
        const { message, remedy } = first;
        const isAnswer = ticks && isHazard(first) && first.accept === 'answer';
        const isOpen = open.includes(cause);
        return (
          <div
            key={tickOf(cause[0])}
            data-open-hazard={isOpen ? t(message) : undefined}
            className="scroll-mb-32 overflow-clip rounded border border-attention"
          >
            <div id={`${id}-${at}`}>
              {isAnswer ? null : (
                <FindingList
                  findings={rows.map((row, n) =>
                    sharesRemedy(row, rows[n + 1]) ? { ...row, remedy: undefined } : row,
                  )}
                  {...controls}
                />
              )}
            </div>
            {ticks ? (
              <div className="bg-attention-ground px-4 py-1.5">
                <CheckboxField
                  small
                  aria-describedby={`${id}-${at}`}
                  checked={!isOpen}
                  onChange={(isTicked) => tick(cause, isTicked)}
                >
                  {t(isAnswer ? message : { en: 'I accept this risk.', zh: '我接受此风险。' })}
                </CheckboxField>
                {isAnswer && remedy ? <p className="ml-5 text-sm">→ {t(remedy)}</p> : null}
              </div>
            ) : null}
          </div>
        );
      })}
    </fieldset>
  );
}

/** Confirms the routine findings: the typed word if there is one, or else a checkbox. */
export function Confirmation({ review, consent, onChange }: Ticks & { review: Asked }): ReactNode {
  const t = useT();
  if (review.word)
    return (
      <TypedWordField
        className="md:flex-row md:items-center md:justify-end md:gap-3 md:*:[input]:w-64"
        word={review.word}
        value={consent.word}
        onChange={(word) => onChange({ ...consent, word })}
      />
    );
  if (!review.findings.some(isRoutine)) return null;
  return (
    <CheckboxField small checked={consent.routine} onChange={(routine) => onChange({ ...consent, routine })}>
      {t({ en: 'I understand what this means.', zh: '我已了解上述影响。' })}
    </CheckboxField>
  );
}
