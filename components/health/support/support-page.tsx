'use client';

import { shownError, useRequest } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { BundleContents } from './bundle-contents';
import { BundleForm } from './bundle-form';
import { StackTraces } from './stack-traces';

interface Props {
  clusterId: string;
  aliases: string[];
  /** The node that a link asked for. */
  node: string | undefined;
}

export function SupportPage({ clusterId, aliases, node }: Props) {
  const { data, error } = useRequest(
    'getSupport',
    { clusterId },
    {
      refetchInterval: ({ state }) => (state.data?.bundle?.state === 'collecting' ? 1000 : 30_000),
    },
  );
  const traces = <StackTraces clusterId={clusterId} aliases={aliases} node={node} traces={data?.traces} />;
  return (
    <div className="flex flex-col gap-4">
      {error ? <ErrorNotice error={shownError(error)} /> : null}
      {node ? traces : null}
      <BundleForm clusterId={clusterId} aliases={aliases} node={node} state={data?.bundle?.state} />
      {data?.bundle ? (
        <BundleContents key={data.bundle.id} clusterId={clusterId} bundle={data.bundle} />
      ) : null}
      {node ? null : traces}
    </div>
  );
}
