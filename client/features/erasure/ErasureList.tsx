import { useMemo, useRef, useState, useSyncExternalStore } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { isShared } from '#shared/record/audience.ts'
import { erasableContentOf, erasableItems, versionsFor } from '#shared/record/erasable.ts'
import { type Erasure, MAX_ERASED_AT_ONCE } from '#shared/record/erasures.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { formatTime } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { Field } from '../../ui/Field.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useUserNames } from '../../ui/useNames.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import EraseDialog from './EraseDialog.tsx'
import { kindName } from './kinds.ts'
import { erasureWords } from './messages.ts'

const PAGE_SIZE = 20

const sharesFiles = (report: Report | undefined): report is Report =>
  Boolean(report?.files?.length) && isShared(report ?? {})

const line = (at: number | null, ...parts: (string | false | undefined)[]): string =>
  [...parts, at !== null && formatTime(at)].filter(Boolean).join(' · ')

/** What this user may erase, newest first. */
function useErasable(journal: Journal) {
  const { user, role } = useMe()
  const state = useSyncExternalStore(journal.state.subscribe, journal.state.get)
  const rows = useMemo(
    () =>
      [...erasableItems(journal.history()).values()].toReversed().flatMap((item) => {
        const versions = versionsFor(item, user.id, role)
        const { texts, files } = erasableContentOf(versions)
        const content = [...texts.flatMap(({ values }) => values), ...files.map(({ name }) => name)].join(
          ' · ',
        )
        const [first] = versions
        const report = state.progress.reports.get(item.key)
        return first && content ? [{ ...item, author: first.author, at: first.at, content, report }] : []
      }),
    [journal, state, user.id, role],
  )
  return { rows, log: state.erasures.log }
}

/** Everything in a plan's record that this user may erase, and what has been erased. */
export function ErasureList({ journal }: { journal: Journal }) {
  const words = useMessages(erasureWords)
  const { rows, log } = useErasable(journal)
  const names = useUserNames(journal, [...rows.map(({ author }) => author), ...log.map(({ by }) => by)])
  const nameOf = (user: UserId): string => names.get(user) ?? words.formerMember
  const list = useRef<HTMLDivElement>(null)
  const [query, setQuery] = useState('')
  const [erasing, setErasing] = useState<string | null>(null)
  const [narrowing, setNarrowing] = useState<Report[] | null>(null)
  const sought = query.trim().toLowerCase()
  const found = rows.filter(({ author, content }) =>
    `${nameOf(author)} ${content}`.toLowerCase().includes(sought),
  )
  const { shown, moreButton } = usePaged(found, PAGE_SIZE)
  const open = found
    .map(({ report }) => report)
    .filter(sharesFiles)
    .slice(0, MAX_ERASED_AT_ONCE)
  const describe = ({ by, of, parts }: Erasure): string =>
    words.logged(
      nameOf(by),
      parts ? words.partOf(kindName(words, of), parts.hasText, parts.files.length) : kindName(words, of),
    )
  return (
    <div className="stack" ref={list} tabIndex={-1}>
      {(rows.length > PAGE_SIZE / 4 || query !== '') && (
        <Field type="search" label={words.search} value={query} onChange={setQuery} />
      )}
      {found.length === 0 && <p className="soft">{rows.length === 0 ? words.empty : words.noMatch}</p>}
      <ul className="list rows">
        {shown.map(({ key, kind, author, at, content, report }) => (
          <li key={key} className="nowrap">
            <div className="grow">
              <div className="clamp">{content}</div>
              <small className="soft">
                {line(at, kindName(words, kind), report?.withdrawn && words.withdrawn, nameOf(author))}
              </small>
              {sharesFiles(report) && (
                <div className="row">
                  <small className="soft">{words.shared}</small>
                  <Button variant="link" small onClick={() => setNarrowing([report])}>
                    {words.narrow}
                  </Button>
                </div>
              )}
            </div>
            <Button
              variant="quiet"
              aria-label={words.eraseOne(content.slice(0, 30))}
              onClick={() => setErasing(key)}
            >
              {words.erase}
            </Button>
          </li>
        ))}
      </ul>
      <div className="row between">
        {moreButton}
        {open.length > 1 && (
          <Button variant="link" small onClick={() => setNarrowing(open)}>
            {words.narrowAll(open.length)}
          </Button>
        )}
      </div>
      {log.length > 0 && (
        <section aria-label={words.log}>
          <h3>{words.log}</h3>
          <ul className="list soft">
            {log.toReversed().map((erasure) => (
              <li key={erasure.id}>{line(erasure.at, describe(erasure))}</li>
            ))}
          </ul>
        </section>
      )}
      {erasing !== null && (
        <EraseDialog journal={journal} item={erasing} focusAfter={list} onClose={() => setErasing(null)} />
      )}
      {narrowing !== null && (
        <ConfirmDialog
          title={words.narrowAsk}
          action={words.confirm}
          focusAfter={list}
          onConfirm={async () => {
            const reports = narrowing.map(({ id }) => id)
            await journal.submit({ kind: 'files-shared', reports, audience: 'writers' })
          }}
          onClose={() => setNarrowing(null)}
        >
          {words.narrowBody} {words.stillVisible}
        </ConfirmDialog>
      )}
    </div>
  )
}
