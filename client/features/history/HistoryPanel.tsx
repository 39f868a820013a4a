import type { Editor } from '@tiptap/core'
import { useEffect, useRef, useState } from 'react'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { VersionRow } from '#shared/wire/history.ts'
import { fetchVersions, POLLING, requestSaveVersion, whenSaved } from './versions.ts'
import { commonWords } from '../../i18n/common.ts'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { formatVersionDay, formatClockTime, formatReason, formatWriters } from './versionLabels.ts'
import { Deletions } from './Deletions.tsx'
import { NameVersion } from './NameVersion.tsx'
import { VersionView } from './VersionView.tsx'
import './history.css'

type VersionListProps = {
  rows: readonly VersionRow[]
  now: number
  onChoose: (row: VersionRow) => void
}

/** The versions, newest first, grouped by day. */
function VersionList({ rows, now, onChoose }: VersionListProps) {
  const words = useMessages(historyWords)
  return (
    <section className="stack history-list" aria-label={words.list}>
      <p className="hint">{words.times}</p>
      {[...Map.groupBy(rows, ({ at }) => formatVersionDay(at, now))].map(([day, versions]) => (
        <section key={day} aria-label={day}>
          <h2 className="soft">{day}</h2>
          <ul className="list box divided">
            {versions.map((row) => (
              <li key={row.seq}>
                <button type="button" data-version={row.seq} onClick={() => onChoose(row)}>
                  <span>{formatClockTime(row.at)}</span>
                  <span>
                    {row.name !== null && <strong>{row.name}</strong>}
                    <span>{formatReason(row)}</span>
                    <span className="hint">{formatWriters(row)}</span>
                  </span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </section>
  )
}

type HistoryPanelProps = {
  session: PlanSession
  typed: { blocks: readonly Block[] }
  editor: Editor | null
  editable: boolean
}

/** 历史: lists the plan's deleted passages and its versions, and compares the selected one with the current text. */
export function HistoryPanel({ session, typed, editor, editable }: HistoryPanelProps) {
  const me = useMe()
  const words = useMessages(historyWords)
  const common = useMessages(commonWords)
  const versions = useServerData(`versions ${session.plan}`, () => fetchVersions(session.plan), POLLING)
  // After an error, `rows` keeps the last list.
  const { data: rows = null, error = null } = versions
  const reload = (): void => void versions.mutate()
  const [selected, setSelected] = useState<VersionRow | null>(null)
  const [message, setMessage] = useState('')
  const panel = useRef<HTMLDivElement>(null)
  const status = useRef<HTMLParagraphElement>(null)
  /** Its row is focused on return to the list. */
  const lastViewed = useRef<number | null>(null)
  /** Restoring removes the focused button, so the status line takes the focus. */
  const wasRestored = useRef(false)
  // 今天 and 昨天 are relative to when the panel opened.
  const [now] = useState(() => Date.now())

  useEffect(() => {
    if (selected !== null) return
    if (wasRestored.current) status.current?.focus()
    wasRestored.current = false
    if (lastViewed.current === null) return
    // The text before a deletion has no row among the versions.
    const row =
      panel.current?.querySelector<HTMLElement>(`[data-version="${lastViewed.current}"]`) ?? status.current
    row?.focus()
    lastViewed.current = null
  }, [selected])

  const choose = (row: VersionRow): void => {
    setSelected(row)
    setMessage('')
  }
  const name = async (versionName: string, row: VersionRow | null): Promise<void> => {
    if (row === null) await whenSaved(session)
    const saved = await requestSaveVersion(me, session.plan, {
      kind: 'named',
      name: versionName,
      ...(row === null ? {} : { seq: row.seq }),
    })
    if (row !== null) setSelected(saved)
    setMessage(words.named(versionName))
    status.current?.focus()
    reload()
  }
  return (
    <div className="panel stack history" ref={panel}>
      <p ref={status} tabIndex={-1} className="status-line history-said" role="status">
        {message}
      </p>
      {selected !== null ? (
        <VersionView
          key={selected.seq}
          session={session}
          row={selected}
          blocks={typed.blocks}
          editor={editable ? editor : null}
          now={now}
          onName={(versionName) => name(versionName, selected)}
          onRestored={() => {
            wasRestored.current = true
            setSelected(null)
            setMessage(words.restored)
            reload()
          }}
          onBack={() => {
            lastViewed.current = selected.seq
            setSelected(null)
            setMessage('')
          }}
          focusAfter={status}
        />
      ) : (
        <>
          <NameVersion
            journal={session.journal}
            seq={null}
            label={words.nameNow}
            name=""
            onName={(versionName) => name(versionName, null)}
          />
          <ErrorNote error={error} />
          {error !== null && (
            <Button small onClick={reload}>
              {words.retry}
            </Button>
          )}
          {(rows !== null || error === null) && (
            <Deletions
              session={session}
              editor={editable ? editor : null}
              now={now}
              onDone={(said) => {
                setMessage(said)
                status.current?.focus({ preventScroll: true })
              }}
              onChoose={choose}
            />
          )}
          {rows === null && error === null && <p className="soft">{common.loading}</p>}
          {rows?.length === 0 && (
            <div className="panel-empty">
              <p>{words.empty}</p>
              <p>{words.emptyHint}</p>
            </div>
          )}
          {rows !== null && rows.length > 0 && <VersionList rows={rows} now={now} onChoose={choose} />}
        </>
      )}
    </div>
  )
}
