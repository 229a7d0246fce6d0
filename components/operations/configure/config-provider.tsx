'use client';

import {
  createContext,
  type Dispatch,
  type ReactNode,
  type SetStateAction,
  useCallback,
  useContext,
  useEffect,
  useMemo,
  useState,
} from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { useTabState } from '@/components/form/use-tab-state';
import type { ShownError } from '@/components/ui/error-notice';
import { useToast } from '@/components/ui/toast';
import type { ConfigView } from '@/lib/cluster/revisions/types';
import type { ConfigChange, CurrentDocument } from '@/lib/core/config/document';
import {
  type Draft,
  emptySession,
  replaced,
  type Session,
  sessionOf,
  settled,
  without,
  withText,
} from '@/lib/core/config/edit-session';
import { useLocale } from '@/lib/core/i18n/client';
import { pick } from '@/lib/core/text';

export interface ConfigSession {
  clusterId: string;
  /** Where this tab keeps the user's edits. */
  storageKey: string;
  /** The current config files. Absent during the first load. */
  view?: ConfigView;
  loading: boolean;
  failed?: ShownError;
  /** Whether the user's role may change anything. */
  mayEdit: boolean;
  session: Session;
  drafts: Record<string, Draft>;
  /** Returns a config file's edited text, or its current text if it has no edits. */
  text: (key: string) => string | undefined;
  edit: (key: string, text: string) => void;
  editMany: (texts: Record<string, string>) => void;
  /** Discards the edits to one config file, or to all. */
  discard: (key?: string) => void;
  update: (change: (session: Session) => Session) => void;
  reviewing: boolean;
  /** Replaces the title of the review that `propose` has opened. */
  reviewTitle: string | undefined;
  openReview: () => void;
  closeReview: () => void;
  /**
   * Replaces the pending edits with a change and opens its review. Shows an error instead if the user has made
   * further edits since this function was created.
   */
  putUp: (change: ConfigChange) => Promise<void>;
  /** Opens the review of a change that lasts only as long as that review. The pending edits stay as they are. */
  propose: (change: ConfigChange, title: string) => Promise<void>;
  refetch: () => void;
}

const ConfigContext = createContext<ConfigSession | undefined>(undefined);

/** Returns the open cluster's configuration and the pending edits. */
export function useConfig(): ConfigSession {
  const value = useContext(ConfigContext);
  if (!value) throw new Error('useConfig outside of ConfigProvider');
  return value;
}

/** A config file is editable when the user has the role and its current content is fully known. */
export function isEditable(mayEdit: boolean, document: CurrentDocument): boolean {
  return mayEdit && document.source !== 'stored' && !document.hidden;
}

const editedMeanwhile = {
  en: 'Deck did not load the earlier version, because you edited the configuration while that version was loading. Your edits are kept. To replace your edits, load the earlier version again.',
  zh: '您在加载期间修改了配置，因此 Deck 未加载较早的版本，您的修改仍保留。如需用该版本覆盖这些修改，请再次加载。',
};

const watchMs = { editing: 20_000, reading: 60_000 };

interface Props {
  clusterId: string;
  userId: string;
  mayEdit: boolean;
  children: ReactNode;
}

interface Review {
  title?: string;
  proposed?: Session;
}

interface ReviewedSession extends Pick<ConfigSession, 'session' | 'update'> {
  review: Review | undefined;
  setReview: Dispatch<SetStateAction<Review | undefined>>;
}

/** While a proposal is in review, it stands in for the pending edits, and is never stored. */
function useReviewedSession(storageKey: string): ReviewedSession {
  const { value: pending, update: updatePending } = useTabState(storageKey, emptySession);
  const [review, setReview] = useState<Review>();
  const session = review?.proposed ?? pending;
  const updateProposed = useCallback(
    (change: (session: Session) => Session) =>
      setReview((open) => (open?.proposed ? { ...open, proposed: change(open.proposed) } : open)),
    [],
  );
  const update = review?.proposed ? updateProposed : updatePending;
  return { session, update, review, setReview };
}

export function ConfigProvider({ clusterId, userId, mayEdit, children }: Props) {
  const storageKey = `deck-config:${userId}:${clusterId}`;
  const { session, update, review, setReview } = useReviewedSession(storageKey);
  const toast = useToast();
  const locale = useLocale();
  const openReview = useCallback(() => setReview((open) => open ?? {}), [setReview]);
  const closeReview = useCallback(() => setReview(undefined), [setReview]);
  const editing = Object.keys(session.drafts).length > 0;
  const { data, error, isFetching, refetch } = useRequest(
    'getConfig',
    { clusterId, fresh: 'false' },
    {
      staleTime: 0,
      refetchOnWindowFocus: true,
      // Nothing announces an edit made outside Deck.
      refetchInterval: editing ? watchMs.editing : watchMs.reading,
    },
  );

  const putUp = useCallback(
    async (change: ConfigChange) => {
      // The change may be based on files newer than the ones loaded here.
      const now = await refetch();
      let isUp = false;
      update((before) => {
        const next = replaced(before, session, change, now.data?.documents ?? []);
        isUp = next !== undefined;
        return next ?? before;
      });
      if (isUp) setReview({});
      else toast('error', pick(editedMeanwhile, locale));
    },
    [refetch, update, session, toast, locale, setReview],
  );

  const propose = useCallback(
    async (change: ConfigChange, title: string) => {
      const now = await refetch();
      setReview({ title, proposed: sessionOf(change, now.data?.documents ?? []) });
    },
    [refetch, setReview],
  );

  useEffect(() => {
    if (data) update((before) => settled(before, data.documents));
  }, [data, update]);

  const value = useMemo((): ConfigSession => {
    const documentOf = (key: string) => data?.documents.find((d) => d.key === key);
    const editMany = (texts: Record<string, string>) =>
      update((before) =>
        Object.entries(texts).reduce((left, [key, text]) => {
          const document = documentOf(key);
          return document && mayEdit ? withText(left, document, text) : left;
        }, before),
      );
    return {
      clusterId,
      storageKey,
      ...(data ? { view: data } : {}),
      loading: isFetching,
      ...(error ? { failed: shownError(error) } : {}),
      mayEdit,
      session: mayEdit ? session : emptySession,
      drafts: mayEdit ? session.drafts : {},
      text: (key) => (mayEdit ? session.drafts[key]?.text : undefined) ?? documentOf(key)?.text,
      edit: (key, text) => editMany({ [key]: text }),
      editMany,
      discard: (key) => update((before) => without(before, key)),
      update,
      reviewing: review !== undefined,
      reviewTitle: review?.title,
      openReview,
      closeReview,
      putUp,
      propose,
      refetch: () => void refetch(),
    };
  }, [
    clusterId,
    storageKey,
    data,
    error,
    isFetching,
    mayEdit,
    session,
    update,
    review,
    openReview,
    closeReview,
    putUp,
    propose,
    refetch,
  ]);

  return <ConfigContext value={value}>{children}</ConfigContext>;
}
