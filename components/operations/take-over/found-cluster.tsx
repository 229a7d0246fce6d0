'use client';

import { useRouter } from 'next/navigation';
import { useId, useState } from 'react';
import { EnvironmentField } from '@/components/cluster/environment/field';
import type { Noted } from '@/components/form/use-action';
import { shownError, useCheck } from '@/components/form/use-request';
import { useRequestForm } from '@/components/form/use-request-form';
import {
  Confirmation,
  givenConsent,
  noConsent,
  whyNotYet,
} from '@/components/operations/review/consent-fields';
import { NoteField } from '@/components/operations/review/note-field';
import { ReviewBody } from '@/components/operations/review/review-body';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Link } from '@/components/ui/link';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Panel } from '@/components/ui/panel';
import { OwnAccountsField } from '@/components/workspace/own-accounts/own-accounts-field';
import { forbids, isQuestion } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import { environmentOf } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import type { TakeOverReview } from '@/lib/operations/take-over/take-over';
import type { FoundView } from '@/lib/operations/take-over/view';
import { FoundNodes } from './found-nodes';
import { FoundPaths } from './found-paths';
import { RepairableFindings, RepairButtons } from './repairable-findings';

interface Props {
  cluster: FoundView;
  hostIds: string[];
  scannedAt: number;
}

function headingOf({ nodes, ha }: FoundView): Record<'title' | 'layout', Text> {
  const server = nodes.find(isStandaloneNode);
  if (server)
    return {
      title: { en: `${server.alias} on ${server.host}`, zh: `${server.host} 上的 ${server.alias}` },
      layout: { en: 'standalone server', zh: '单节点' },
    };
  const controllers = nodes.filter(({ role }) => role === 'controller').map(({ alias }) => alias);
  return {
    title: { en: `Cluster of ${controllers.join(', ')}`, zh: `${controllers.join('、')} 所在集群` },
    layout: ha ? { en: 'high availability', zh: '高可用' } : { en: 'one controller', zh: '单控制节点' },
  };
}

function signedIn({ paths }: FoundView, { version = '?' }: TakeOverReview): Text {
  return {
    en: `Signed in. The ${paths ? 'server' : 'cluster'} runs version ${version}.`,
    zh: `登录成功，版本 ${version}。`,
  };
}

/** A discovered cluster: its nodes, its findings, and the controls to take it over. */
export function FoundCluster(props: Props) {
  const t = useT();
  const { cluster } = props;
  const { here, nodes, paths } = cluster;
  const { title, layout } = headingOf(cluster);
  return (
    <Panel title={t(title)} actions={<Badge>{t(layout)}</Badge>}>
      <FoundNodes nodes={nodes} />
      {paths ? <FoundPaths paths={paths} /> : null}
      {here ? (
        <p className="px-4 py-3">
          {t({ en: 'Already in Deck: ', zh: '已在 Deck 中：' })}
          <Link href={`/clusters/${here.id}`} className="text-accent underline">
            {here.name}
          </Link>
        </p>
      ) : (
        <TakeOverForm {...props} />
      )}
    </Panel>
  );
}

function TakeOverForm({ cluster, hostIds, scannedAt }: Props) {
  const t = useT();
  const router = useRouter();
  const why = useId();
  /** The scan and the input for which the user asked for a review. Only a click may send the password. */
  const [asked, setAsked] = useState<string>();
  const [consent, setConsent] = useState(noConsent);
  const form = useRequestForm('startTakeOver', {
    values: {
      name: cluster.name ?? '',
      environment: '',
      user: 'admin',
      password: '',
      ownAccounts: false,
      note: '',
    },
    input: (values): Noted<'startTakeOver'> => {
      const { accepted, routine } = givenConsent(review ?? { findings: [] }, consent);
      const environment = environmentOf(values.environment);
      return { ...values, environment, hostIds, found: cluster.id, consent: { accepted, routine } };
    },
    done: (started): unknown => started.state === 'started' && router.push(`/runs/${started.runId}`),
    failed: (): void => setAsked(undefined),
  });
  const { name, user, password, ownAccounts } = form.values;
  const request = { name, user, password, hostIds, found: cluster.id };
  const current = JSON.stringify([request, scannedAt]);
  if (asked && asked !== current) setAsked(undefined);
  const reviewing = useCheck('reviewTakeOver', asked === current ? request : undefined);
  const review: TakeOverReview | undefined = reviewing.data;
  const left = review && whyNotYet(review, consent);
  const shown = review?.findings ?? cluster.findings;
  const forbidden = shown.some(forbids);
  // Once there is a review, it shows the findings.
  const notes =
    review && !forbidden ? [] : shown.filter((each) => !isQuestion(each) || each.accept !== 'answer');
  const submit = (): void => {
    if (review) form.send();
    else if (asked) void reviewing.refetch();
    else {
      setConsent(noConsent);
      setAsked(current);
    }
  };
  return (
    <>
      {notes.length > 0 ? <RepairableFindings findings={notes} /> : null}
      <Form form={form} className="flex flex-col gap-3 border-line border-t p-4" onSubmit={submit}>
        <div className="flex flex-wrap items-start gap-3">
          <TextField
            className="w-56"
            label={{ en: 'Name in Deck', zh: '在 Deck 中的名称' }}
            required
            disabled={forbidden}
            {...form.field('name')}
          />
          <EnvironmentField className="w-48" disabled={forbidden} {...form.field('environment')} />
          <TextField
            className="w-48"
            label={
              cluster.paths
                ? { en: 'DolphinDB account', zh: 'DolphinDB 账户' }
                : { en: 'Account on the cluster', zh: '集群账户' }
            }
            required
            disabled={forbidden}
            {...form.field('user')}
            autoComplete="off"
          />
          <NewPasswordField
            className="w-56"
            label={{ en: 'Password', zh: '密码' }}
            required
            disabled={forbidden}
            {...form.field('password')}
          />
        </div>
        <OwnAccountsField
          value={ownAccounts ? 'own' : 'operators'}
          loosest="operators"
          disabled={forbidden}
          onChange={(choice) => form.set({ ownAccounts: choice === 'own' })}
        />
        {review && !forbidden ? (
          <>
            <p>{t(signedIn(cluster, review))}</p>
            <ReviewBody
              review={review}
              ticks={{ consent, onChange: setConsent }}
              controls={{ buttons: (finding) => <RepairButtons {...finding} /> }}
            />
            <Confirmation review={review} consent={consent} onChange={setConsent} />
            <NoteField {...form.field('note')} />
          </>
        ) : null}
        <ErrorNotice error={reviewing.error ? shownError(reviewing.error) : form.error} />
        <div className="flex items-center gap-3">
          <Button
            type="submit"
            kind="primary"
            busy={reviewing.isFetching || form.busy}
            blocked={
              forbidden ? t({ en: 'Fix the errors above first.', zh: '请先修正上述错误。' }) : left && t(left)
            }
            aria-describedby={forbidden ? why : undefined}
          >
            {review ? t({ en: 'Take over', zh: '接管' }) : t({ en: 'Sign in and review', zh: '登录并检查' })}
          </Button>
          {forbidden ? (
            <p id={why} className="text-sm text-muted">
              {t({
                en: 'Fix the errors above, then scan again.',
                zh: '存在上述错误时无法接管，请处理后重新扫描。',
              })}
            </p>
          ) : null}
        </div>
      </Form>
    </>
  );
}
