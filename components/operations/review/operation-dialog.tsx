'use client';

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button, buttonClass } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Form, type FormBinding } from '@/components/ui/form';
import { Spinner } from '@/components/ui/spinner';
import type { ControlledReview } from '@/lib/change-control/start';
import { type Finding, forbids } from '@/lib/core/finding';
import { useT, useZone } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { isDestructive } from '@/lib/operations/review/sections';
import type { InputOf, Kind, ShownOf } from '@/lib/registry/kinds';
import { type FindingControls, givenConsent, noConsent, whyNotYet } from './consent-fields';
import { DryRun } from './dry-run';
import { ReviewBody } from './review-body';
import { ReviewFooter } from './review-footer';
import { checkTerms, noTerms, type Terms, waitingVerb } from './start-terms';
import { useBegin } from './use-begin';
import { waiveOffer } from './waive-offer';

interface Props<K extends Kind> {
  kind: K;
  /** Absent while a choice is still missing. */
  input: InputOf<K> | undefined;
  /** Extra input that does not affect the plan, such as a password. It may depend on the review. */
  aside?: Partial<InputOf<K>> | ((shown?: ShownOf<K>) => Partial<InputOf<K>>);
  title: ReactNode;
  /** What the note field holds at first. */
  note?: string | undefined;
  onNote?: (note: string) => void;
  /** Label of the submit button; may depend on the review. */
  verb: Text | ((shown?: ShownOf<K>) => Text);
  /** The operation destroys something or leaves nodes stopped. A review that finds a loss of data implies it. */
  danger?: boolean;
  /** The operation's own form fields. */
  form?: ReactNode;
  /** Their state, from `useFields`. The review's errors appear at these fields. */
  fields?: FormBinding;
  /** Button for a finding that different input would resolve. */
  fix?: { text: Text; onFix: () => void };
  /** Content specific to this operation. */
  children?: (shown: ShownOf<K>) => ReactNode;
  /** What is folded away with the review's details. */
  details?: (shown: ShownOf<K> | undefined) => ReactNode;
  /** The rules whose evidence that content already shows. A mere note of such a rule is left out. */
  shownRules?: string[];
  /** Small buttons beside “Dry run”. */
  tools?: ReactNode;
  /** Replaces the dialog frame, to render inline on the page. */
  frame?: typeof Dialog;
  /** Called once the run has started. */
  onBegun?: () => void;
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

function whyUnseen(input: unknown, error: unknown): Text {
  if (!input) return { en: 'Complete the form first.', zh: '请先填写表单。' };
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

/** Reviews an operation, shows its findings and plan, collects confirmation and starts the run. Mount it to open it. */
export function OperationDialog<K extends Kind>(props: Props<K>) {
  const { kind, input, aside, title, verb, danger, form, fix, children, onBegun, onClose } = props;
  const { frame: Frame = Dialog, tools } = props;
  const t = useT();
  const [found, setFound] = useState<ControlledReview>();
  const [consent, setConsent] = useState(noConsent);
  const [terms, setTerms] = useState({ ...noTerms, note: props.note ?? '' });
  const onTerms = (next: Terms): void => {
    setTerms(next);
    props.onNote?.(next.note);
  };
  const zone = useZone();
  const checking = useAction('reviewOperation', {
    done: (review) => setFound(withoutEvidence(review, props.shownRules)),
  });
  const asked = useRef('');
  const request = { kind, input: input as { clusterId: string } };
  const requested = JSON.stringify(request);
  const refresh = () => {
    setConsent(noConsent);
    checking.run(request);
  };
  // A blocker may have appeared since the review.
  const beginning = useBegin({ begun: onBegun, refused: refresh });
  useEffect(() => {
    if (!input || asked.current === requested) return;
    asked.current = requested;
    refresh();
  });

  // While new input is being reviewed, the previous review's fields stay visible but cannot be submitted.
  const known = input && !checking.error ? found : undefined;
  const seen = checking.busy ? undefined : known;
  const shown = known?.shown as ShownOf<K> | undefined;
  const asking = seen && !seen.findings.some(forbids) && { review: seen, consent, onChange: setConsent };
  const verdict = seen && checkTerms(seen.control, terms, zone);
  const why = seen ? (whyNotYet(seen, consent) ?? verdict?.why) : whyUnseen(input, checking.error);
  const refusal = beginning.error;
  const listed = [checking.error?.text, ...(seen?.findings ?? []).map(({ message }) => message)];
  const error =
    refusal && listed.some((text) => text?.en === refusal.text.en)
      ? { code: refusal.code, text: notStarted }
      : refusal;
  const label =
    (known && waitingVerb(known.control, terms)) ?? (typeof verb === 'function' ? verb(shown) : verb);
  const controls: FindingControls = {
    onFix: fix?.onFix,
    fixText: fix?.text,
    buttons: (item) => {
      const page = pageFor(item);
      return page ? (
        <a
          className={`${buttonClass('plain', true)} self-start`}
          href={`/clusters/${input?.clusterId}/${page.path}`}
        >
          {t(page)}
        </a>
      ) : (
        waiveOffer(item, seen, refresh)
      );
    },
  };
  return (
    <Frame open wide onClose={onClose} title={title}>
      <Form
        form={props.fields}
        onSubmit={() => {
          if (input && seen && !why)
            beginning.begin(
              kind,
              { ...input, ...(typeof aside === 'function' ? aside(shown) : aside) },
              { ...verdict?.options, consent: givenConsent(seen, consent), basis: seen.basis },
            );
        }}
      >
        {form}
        <ErrorNotice error={checking.error} />
        {checking.busy ? (
          <Spinner label={t({ en: 'Checking nodes and hosts…', zh: '正在查询节点和主机…' })} />
        ) : null}
        <ReviewBody
          review={seen}
          ticks={asking}
          controls={controls}
          danger={danger}
          details={props.details?.(shown)}
          tools={asking && <DryRun key={requested} name="dryRunOperation" input={request} tools={tools} />}
        >
          {shown ? children?.(shown) : null}
        </ReviewBody>
        <ReviewFooter
          onClose={onClose}
          error={error}
          asking={asking}
          timing={asking && verdict && { control: seen.control, terms, verdict, onChange: onTerms }}
        >
          <Button
            type="submit"
            kind={danger || isDestructive(known?.summary) ? 'danger' : 'primary'}
            busy={beginning.busy}
            blocked={why && t(why)}
          >
            {t(label)}
          </Button>
        </ReviewFooter>
      </Form>
    </Frame>
  );
}
