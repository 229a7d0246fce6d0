'use client';

import { useState } from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Options, SelectField } from '@/components/ui/field';
import { Spinner } from '@/components/ui/spinner';
import type { InputOf } from '@/lib/api/requests';
import { useT } from '@/lib/core/i18n/client';

type Paged = 'getBundlePage' | 'getTracePage';

interface Props {
  title: string;
  request: Paged;
  input: InputOf<Paged>;
  onClose: () => void;
}

/** Shows a long text page by page. Mount it to open it. */
export function TextDialog({ title, request, input, onClose }: Props) {
  const t = useT();
  const [page, setPage] = useState(0);
  const { data, error, isFetching } = useRequest(
    request,
    { ...input, page },
    {
      placeholderData: (before) => before,
      gcTime: 0,
    },
  );
  return (
    <Dialog open wide title={<span className="wrap-anywhere">{title}</span>} onClose={onClose}>
      <div className="flex flex-col gap-3">
        {error ? <ErrorNotice error={shownError(error)} /> : null}
        {data && data.pages > 1 ? (
          <SelectField
            className="w-40"
            label={t({ en: `Page (of ${data.pages})`, zh: `页码（共 ${data.pages} 页）` })}
            value={page + 1}
            onChange={(e) => setPage(Number(e.target.value) - 1)}
          >
            <Options of={Array.from({ length: data.pages }, (_, at) => String(at + 1))} />
          </SelectField>
        ) : null}
        {data ? (
          <textarea
            key={page}
            readOnly
            wrap="off"
            aria-label={title}
            value={data.text}
            className="h-[60vh] w-full rounded border border-line bg-raised p-2 font-mono text-sm"
          />
        ) : null}
        {isFetching ? <Spinner label={t({ en: 'Loading…', zh: '正在加载…' })} /> : null}
      </div>
    </Dialog>
  );
}
