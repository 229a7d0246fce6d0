'use client';

import { keepPreviousData } from '@tanstack/react-query';
import { useParams } from 'next/navigation';
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import { type Hit, MAX_QUERY_LENGTH } from '@/lib/search/types';
import { countWords, kindWords, unlistedWords } from './words';

const AGAIN_MS = 700;
const STEPS: Record<string, number> = { ArrowDown: 1, ArrowUp: -1 };

const keyOf = ({ href, title, kind }: Hit) => `${kind} ${href} ${title.en}`;

/** Keeps the last answer until the next arrives, and asks again while tables are being listed. */
function useSearch(q: string) {
  const { clusterId: current = '' } = useParams<{ clusterId?: string }>();
  const input = { q, current };
  return useRequest('search', input, {
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => (state.data?.isListing ? AGAIN_MS : false),
    gcTime: 0,
    retry: false,
  });
}

/** The search box. Every result is a link, so choosing one changes nothing. */
export default function SearchDialog({ typed, onClose }: { typed: string; onClose: () => void }) {
  const t = useT();
  const listId = useId();
  const input = useRef<HTMLInputElement>(null);
  const [query, setQuery] = useState(typed);
  // By key, because tables that arrive later can move a result.
  const [chosen, setChosen] = useState<string>();
  const [isEntered, setEntered] = useState(false);
  const search = useSearch(query);
  const result = search.data;
  const error = search.error ? shownError(search.error) : undefined;
  const hits = result?.hits ?? [];
  const active = Math.max(0, hits.map(keyOf).indexOf(chosen ?? ''));
  const activeId = hits.length > 0 ? `${listId}-${active}` : undefined;
  const isCurrent = !search.isPending && !search.isPlaceholderData;

  useEffect(() => input.current?.focus(), []);
  useEffect(() => {
    if (activeId) document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [activeId]);
  // Enter waits for the results of what was typed.
  useEffect(() => {
    if (!isEntered || !isCurrent) return;
    setEntered(false);
    if (activeId) document.getElementById(activeId)?.click();
  }, [isEntered, isCurrent, activeId]);

  const onKeyDown = (event: KeyboardEvent) => {
    // These keys also choose characters in a Chinese input method. Safari reports that only as code 229.
    if (event.nativeEvent.isComposing || event.keyCode === 229) return;
    const step = STEPS[event.key];
    const next = step && hits.at((active + step) % hits.length);
    if (next) setChosen(keyOf(next));
    else if (event.key === 'Enter') setEntered(true);
    else return;
    event.preventDefault();
  };

  const title = t({ en: 'Search Deck', zh: '全局搜索' });
  return (
    <Dialog open onClose={onClose} title={title}>
      <div className="flex h-[min(30rem,70dvh)] flex-col gap-2 max-md:h-[78dvh]">
        <input
          ref={input}
          role="combobox"
          aria-label={title}
          aria-autocomplete="list"
          aria-controls={listId}
          aria-expanded={hits.length > 0}
          aria-activedescendant={activeId}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          maxLength={MAX_QUERY_LENGTH}
          placeholder={t({
            en: 'Cluster, node, host, table, page or action',
            zh: '集群、节点、主机、数据表、页面或操作',
          })}
          value={query}
          onChange={(event) => {
            setQuery(event.target.value);
            setChosen(undefined);
            setEntered(false);
          }}
          onKeyDown={onKeyDown}
          className="rounded border border-line-strong bg-panel px-3 py-2"
        />
        <ErrorNotice error={error} />
        <div
          id={listId}
          role="listbox"
          aria-label={t({ en: 'Results', zh: '搜索结果' })}
          aria-busy={!isCurrent}
          hidden={hits.length === 0}
          className="min-h-0 flex-1 overflow-y-auto"
        >
          {hits.map((hit, at) => (
            <Link
              key={keyOf(hit)}
              id={`${listId}-${at}`}
              role="option"
              aria-selected={at === active}
              tabIndex={-1}
              href={hit.href}
              onClick={onClose}
              className="touch flex items-center gap-3 border-transparent border-l-2 px-2.5 py-1.5 hover:bg-raised aria-selected:border-accent aria-selected:bg-raised"
            >
              <span className="min-w-0 flex-1 break-words">
                <span className="mr-1">{t(hit.title)}</span>{' '}
                <span className="inline-block max-w-full text-sm text-muted">{hit.detail}</span>
              </span>
              <span className="text-xs text-muted">{t(kindWords[hit.kind])}</span>
            </Link>
          ))}
        </div>
        <div role="status" className="text-sm text-muted">
          {error ? null : <p>{t(result ? countWords(result) : { en: 'Searching…', zh: '正在搜索…' })}</p>}
          {result?.unlisted.length ? (
            <p className="text-attention">{t(unlistedWords(result.unlisted))}</p>
          ) : null}
        </div>
      </div>
    </Dialog>
  );
}
