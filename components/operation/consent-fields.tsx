'use client';

import { CheckboxField } from '@/components/ui/field';
import { TypedWordField } from '@/components/ui/typed-word-field';
import { type Finding, forbids, keyOf } from '@/lib/core/finding';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Review } from '@/lib/operations/operation';

/** What the user has ticked and typed so far. */
export interface Consent {
  read: boolean;
  /** Keys of the questions that were answered. */
  answered: string[];
  word: string;
}

export const noConsent: Consent = { read: false, answered: [], word: '' };

type Asked = Pick<Review<unknown>, 'findings' | 'word'>;

const questionsOf = ({ findings }: Asked) => findings.filter(({ accept }) => accept === 'answer');
/** A restart asks for the name anyway, so typing it must not also accept a node's hazard. */
const hazardsOf = ({ findings }: Asked): Finding[] =>
  findings.filter(({ accept, covers, alias }) => accept === 'word' && covers && alias);
const asksToRead = ({ findings }: Asked) => findings.some(({ accept }) => accept === 'read');

/** Returns the findings to list. Questions have their own fields, and StartFields shows those of change control. */
export const notesOf = ({ findings }: Asked): Finding[] =>
  findings.filter(({ accept, rule }) => accept !== 'answer' && !rule.startsWith('CHANGE-'));

/** Returns why the operation cannot start yet, or undefined if it can. */
export function whyNotYet(review: Asked, { read, answered, word }: Consent): Text | undefined {
  if (review.findings.some(forbids)) return { en: 'Fix the errors above first.', zh: '请先修正上述错误。' };
  if (
    (!read && asksToRead(review)) ||
    [...questionsOf(review), ...hazardsOf(review)].some((each) => !answered.includes(keyOf(each)))
  )
    return { en: 'First tick each confirmation above.', zh: '请先勾选上述确认项。' };
  if (!review.word || review.word === word) return undefined;
  return { en: `Type ${review.word} first.`, zh: `请先输入 ${review.word}。` };
}

interface Props {
  review: Asked;
  consent: Consent;
  onChange: (consent: Consent) => void;
}

/** The confirmations that a review requires: questions, an acknowledgement and a typed word. */
export function ConsentFields({ review, consent, onChange }: Props) {
  const t = useT();
  const questions = questionsOf(review);
  const hazards = hazardsOf(review);
  const keys = hazards.map(keyOf);
  const nodes = [...new Set(hazards.map(({ alias }) => alias))];
  return (
    <>
      {questions.length > 0 ? (
        <fieldset className="flex flex-col gap-1">
          <legend className="mb-1 font-medium">
            {t({ en: 'What Deck cannot check', zh: 'Deck 无法确认的事项' })}
          </legend>
          {questions.map((question) => {
            const key = keyOf(question);
            // The remedy of an upgrade question only says to tick its box.
            const remedy = question.rule.startsWith('UPGRADE-ASK-') ? undefined : question.remedy;
            const others = consent.answered.filter((each) => each !== key);
            return (
              <div key={key}>
                <CheckboxField
                  checked={consent.answered.includes(key)}
                  onChange={(on) => onChange({ ...consent, answered: on ? [...others, key] : others })}
                >
                  {t(question.message)}
                </CheckboxField>
                {remedy ? <p className="ml-6 text-[13px] text-muted">→ {t(remedy)}</p> : null}
              </div>
            );
          })}
        </fieldset>
      ) : null}
      {asksToRead(review) ? (
        <CheckboxField small checked={consent.read} onChange={(read) => onChange({ ...consent, read })}>
          {t({ en: 'I understand what this means.', zh: '我已了解上述影响。' })}
        </CheckboxField>
      ) : null}
      {hazards.length > 0 ? (
        <CheckboxField
          small
          checked={keys.every((key) => consent.answered.includes(key))}
          onChange={(on) =>
            onChange({
              ...consent,
              answered: [...consent.answered.filter((key) => !keys.includes(key)), ...(on ? keys : [])],
            })
          }
        >
          {t({
            en: `I accept that ${nodes.join(', ')} may lose data or stay down.`,
            zh: `我接受 ${nodes.join('、')} 可能丢失数据或无法启动。`,
          })}
        </CheckboxField>
      ) : null}
      {review.word ? (
        <TypedWordField
          word={review.word}
          value={consent.word}
          onChange={(word) => onChange({ ...consent, word })}
        />
      ) : null}
    </>
  );
}
