'use client';

import { type ReactNode, useEffect } from 'react';
import { EnvironmentBadge } from '@/components/cluster/environment/badge';
import { Button, buttonClass } from '@/components/ui/button';
import { Dialog, MarkedDialogs } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Form } from '@/components/ui/form';
import { Spinner } from '@/components/ui/spinner';
import type { ControlledReview } from '@/lib/change-control/start';
import { type Finding, forbids, isHazard } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { isDestructive } from '@/lib/operations/review/sections';
import { type Consent, type FindingControls, whyNotYet } from './consent-fields';
import { OutdatedReview } from './outdated-review';
import { ReviewBody } from './review-body';
import { ReviewFooter } from './review-footer';
import { waitingVerb } from './start-terms';
import { type Reviewed, useReview } from './use-review';
import { waiveOffer } from './waive-offer';

export interface ReviewProps<Shown> extends Pick<Reviewed, 'note' | 'fields' | 'onBegun'> {
  title: ReactNode;
  onNote?: (note: string) => void;
  /** Label of the submit button; may depend on the review. */
  verb: Text | ((shown?: Shown) => Text);
  /** The operation destroys something or leaves nodes stopped. A review that finds a loss of data implies it. */
  danger?: boolean;
  /** The operation's own fields, above the findings. They may depend on the review. */
  form?: ReactNode | ((shown?: Shown) => ReactNode);
  /** Button for a finding that different input would resolve. */
  fix?: { text: Text; onFix: () => void };
  /** Content specific to this operation. */
  children?: (shown: Shown) => ReactNode;
  /** What is folded away with the review's details. */
  details?: (shown: Shown | undefined) => ReactNode;
  /** The rules whose evidence that content already shows. A mere note of such a rule is left out. */
  shownRules?: string[];
  /** Small buttons beside the details. */
  tools?: ReactNode;
  /** Replaces the dialog frame, to render inline on the page. */
  frame?: typeof Dialog;
  onClose: () => void;
}

const notStarted: Text = {
  en: 'The operation did not start. The reason is shown above.',
  zh: '操作未开始，原因见上方。',
};

/** Returns the cluster's page that resolves a finding. */
function pageFor({ rule, host, alias }: Finding): (Text & { path: string }) | undefined {
  if (['WORK-PLUGIN', 'WORK-PLUGIN-FILES', 'WORK-PLUGIN-TWICE'].includes(rule))
    return { en: 'Open Plugins', zh: '打开插件页', path: 'plugins' };
  if (rule !== 'START-INSTALLATION' || alias) return undefined;
  return { en: 'Rebuild the host…', zh: '重建主机…', path: `health#rebuild=${host}` };
}

function whyUnseen(request: unknown, error: unknown): Text {
  if (!request) return { en: 'Complete the form first.', zh: '请先填写表单。' };
  return error
    ? { en: 'The checks could not run.', zh: '未能完成检查。' }
    : { en: 'Waiting for the checks.', zh: '正在等待检查结果。' };
}

const withoutEvidence = (review: ControlledReview, rules: string[] = []): ControlledReview => ({
  ...review,
  findings: review.findings.flatMap((each) => {
    if (!rules.includes(each.rule)) return each;
    return each.severity === 'info' ? [] : { ...each, seen: '' };
  }),
});

type FrameProps = Pick<ReviewProps<unknown>, 'frame' | 'title' | 'onClose'> &
  Pick<ControlledReview, 'environment'> & { children: ReactNode };

/** Shows the environment of the review's cluster, which is not always the page's. */
function MarkedFrame({ frame: Frame = Dialog, environment, title, ...rest }: FrameProps): ReactNode {
  const mark = environment && <EnvironmentBadge environment={environment} />;
  return (
    <MarkedDialogs mark={mark}>
      <Frame
        open
        wide
        {...rest}
        title={
          mark && Frame !== Dialog ? (
            <>
              {title} {mark}
            </>
          ) : (
            title
          )
        }
      />
    </MarkedDialogs>
  );
}

/** Shows a review's findings and plan, collects the confirmation and starts the run. Mount it to open it. */
export default function ReviewDialog<Shown>(props: ReviewProps<Shown> & Reviewed): ReactNode {
  const { clusterId, request, title, verb, danger, fix, children, onNote, onClose } = props;
  const t = useT();
  const { known, error, check, form, verdict, ...review } = useReview(props);
  const { terms, consent } = form.values;
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new note counts, not a new function
  useEffect(() => void onNote?.(terms.note), [terms.note]);
  const seen = review.seen && withoutEvidence(review.seen, props.shownRules);
  const shown = known?.shown as Shown | undefined;
  const onChange = (next: Consent): void => form.set({ consent: next });
  const asking = seen && !seen.findings.some(forbids) && { review: seen, consent, onChange };
  const why = seen ? (whyNotYet(seen, consent) ?? verdict?.why) : whyUnseen(request, error);
  const refusal = form.error;
  const listed = [error?.text, ...(seen?.findings ?? []).map(({ message }) => message)];
  const isListed = refusal && !refusal.fields && listed.some((text) => text?.en === refusal.text.en);
  const label =
    (known && waitingVerb(known.control, terms)) ?? (typeof verb === 'function' ? verb(shown) : verb);
  const risksData = props.held && known?.findings.some((each) => isHazard(each) && each.accept === 'word');
  const controls: FindingControls = {
    onFix: fix?.onFix,
    fixText: fix?.text,
    buttons: (item) => {
      const page = pageFor(item);
      return page ? (
        <a
          className={`${buttonClass('plain', true)} self-start`}
          href={`/clusters/${clusterId}/${page.path}`}
        >
          {t(page)}
        </a>
      ) : (
        waiveOffer(item, seen, check)
      );
    },
  };
  return (
    <MarkedFrame frame={props.frame} environment={known?.environment} onClose={onClose} title={title}>
      <Form form={review.binding} onSubmit={() => why || form.send()}>
        {typeof props.form === 'function' ? props.form(shown) : props.form}
        <ErrorNotice error={error} />
        {review.isChecking ? (
          <Spinner label={t({ en: 'Checking nodes and hosts…', zh: '正在查询节点和主机…' })} />
        ) : null}
        <ReviewBody
          review={seen}
          ticks={asking}
          controls={controls}
          danger={danger}
          details={props.details?.(shown)}
          tools={asking && props.tools}
        >
          {shown ? children?.(shown) : null}
        </ReviewBody>
        <ReviewFooter
          onClose={onClose}
          error={isListed ? { code: refusal.code, text: notStarted } : refusal}
          asking={asking}
          timing={asking && verdict && { form, control: seen.control, verdict }}
          // The run that the user is starting is no reason to check again.
          outdated={
            seen && (
              <div hidden={form.busy} className="empty:hidden">
                <OutdatedReview
                  key={review.answeredAt}
                  clusterId={clusterId}
                  isStale={review.isStale}
                  onCheck={check}
                />
              </div>
            )
          }
        >
          <Button
            type="submit"
            kind={danger || risksData || isDestructive(known?.summary) ? 'danger' : 'primary'}
            busy={form.busy}
            blocked={why && t(why)}
          >
            {t(label)}
          </Button>
        </ReviewFooter>
      </Form>
    </MarkedFrame>
  );
}
