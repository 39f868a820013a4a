import type { Editor } from '@tiptap/core'
import { useEffect, useRef, useState } from 'react'
import type { Block } from '../../../shared/plan/block.ts'
import type { VersionRow } from '../../../shared/wire/history.ts'
import { listVersions, saveVersion, whenSaved } from './versions.ts'
import { commonWords } from '../../i18n/common.ts'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import type { PlanId } from '../../../shared/plan/ids.ts'
import { dayWords, timeWords, whyWords, writerWords } from './versionWords.ts'
import { Naming } from './Naming.tsx'
import { VersionView } from './VersionView.tsx'
import './history.css'

/** Other members create versions too. */
const POLL_MS = 20_000

/** `rows` is null until loaded, and keeps the last list after an error. */
type Versions = { rows: readonly VersionRow[] | null; error: unknown; reload: () => void }

function useVersions(plan: PlanId): Versions {
  const { data, error, mutate } = useServerData(`versions ${plan}`, () => listVersions(plan), {
    refreshInterval: POLL_MS,
    // SWR pauses polling after an error.
    shouldRetryOnError: true,
    onErrorRetry: (_error, _key, _config, retry) => setTimeout(() => void retry(), POLL_MS),
  })
  return { rows: data ?? null, error: error ?? null, reload: () => void mutate() }
}

type VersionListProps = {
  rows: readonly VersionRow[]
  now: number
  onChoose: (row: VersionRow) => void
}

/** The versions, newest first, under their days. */
function VersionList({ rows, now, onChoose }: VersionListProps) {
  const words = useMessages(historyWords)
  return (
    <section className="stack history-list" aria-label={words.list}>
      <p className="hint">{words.times}</p>
      {[...Map.groupBy(rows, ({ at }) => dayWords(at, now))].map(([day, versions]) => (
        <section key={day} aria-label={day}>
          <h2 className="soft">{day}</h2>
          <ul className="list box divided">
            {versions.map((row) => (
              <li key={row.seq}>
                <button type="button" data-version={row.seq} onClick={() => onChoose(row)}>
                  <span>{timeWords(row.at)}</span>
                  <span>
                    {row.name !== null && <strong>{row.name}</strong>}
                    <span>{whyWords(row)}</span>
                    <span className="hint">{writerWords(row)}</span>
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

/** 历史: the states that the text went through, newest first; one chosen shows what differs from now. */
export function HistoryPanel({ session, typed, editor, editable }: HistoryPanelProps) {
  const me = useMe()
  const words = useMessages(historyWords)
  const common = useMessages(commonWords)
  const { rows, error, reload } = useVersions(session.plan)
  const [chosen, setChosen] = useState<VersionRow | null>(null)
  const [said, setSaid] = useState('')
  const panel = useRef<HTMLDivElement>(null)
  const status = useRef<HTMLParagraphElement>(null)
  /** The version that was looked at: its row takes the focus when the list is back. */
  const left = useRef<number | null>(null)
  /** It was just gone back to: what is said of it takes the focus, the button that asked is gone. */
  const isBack = useRef(false)
  // The days are those of when the list was asked for.
  const [now] = useState(() => Date.now())

  useEffect(() => {
    if (chosen !== null) return
    if (isBack.current) status.current?.focus()
    isBack.current = false
    if (left.current === null) return
    panel.current?.querySelector<HTMLElement>(`[data-version="${left.current}"]`)?.focus()
    left.current = null
  }, [chosen])

  const choose = (row: VersionRow): void => {
    setChosen(row)
    // It was said of another version.
    setSaid('')
  }
  const name = async (given: string, row: VersionRow | null): Promise<void> => {
    if (row === null) await whenSaved(session)
    const kept = await saveVersion(me, session.plan, {
      kind: 'named',
      name: given,
      ...(row === null ? {} : { seq: row.seq }),
    })
    if (row !== null) setChosen(kept)
    setSaid(words.named(given))
    status.current?.focus()
    reload()
  }
  return (
    <div className="panel stack history" ref={panel}>
      <p ref={status} tabIndex={-1} className="status-line history-said" role="status">
        {said}
      </p>
      {chosen !== null ? (
        <VersionView
          key={chosen.seq}
          session={session}
          row={chosen}
          blocks={typed.blocks}
          editor={editable ? editor : null}
          now={now}
          onName={(given) => name(given, chosen)}
          onRestored={() => {
            isBack.current = true
            setChosen(null)
            setSaid(words.restored)
            reload()
          }}
          onBack={() => {
            left.current = chosen.seq
            setChosen(null)
            setSaid('')
          }}
          focusAfter={status}
        />
      ) : (
        <>
          <Naming label={words.nameNow} name="" onName={(given) => name(given, null)} />
          <ErrorNote error={error} />
          {error !== null && (
            <Button small onClick={reload}>
              {words.retry}
            </Button>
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
