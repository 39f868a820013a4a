import { type RefObject, useEffect, useRef, useState } from 'react'
import type { VersionRow } from '#shared/wire/history.ts'
import { openVersion, requestSaveVersion, whenSaved } from './versions.ts'
import { restoreText } from '../../editor/yjs/restoreText.ts'
import { commonWords } from '../../i18n/common.ts'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { Button } from '../../ui/Button.tsx'
import { NameVersion } from './NameVersion.tsx'
import { type LiveTextProps, VersionChanges } from './VersionChanges.tsx'
import { formatDateTime, formatReason, formatWriters } from './versionLabels.ts'

type VersionViewProps = LiveTextProps & {
  row: VersionRow
  now: number
  onName: (name: string) => Promise<void>
  onRestored: () => void
  onBack: () => void
  /** Focused after a restore. */
  focusAfter: RefObject<HTMLElement | null>
}

/** One version: its diff against the current text, and buttons to name or restore it. */
export function VersionView(props: VersionViewProps) {
  const me = useMe()
  const { session, row, editor, now, onName, onRestored, onBack, focusAfter } = props
  const words = useMessages(historyWords)
  const common = useMessages(commonWords)
  const heading = useRef<HTMLHeadingElement>(null)
  const {
    data: versionDoc = null,
    error = null,
    mutate,
  } = useServerData(`version ${row.seq}`, () => openVersion(session.plan, row.seq), {
    revalidateOnReconnect: false,
    compare: Object.is,
  })
  const [isConfirming, setIsConfirming] = useState(false)

  useEffect(() => heading.current?.focus(), [])

  const when = formatDateTime(row.at, now)

  const restore = async (): Promise<void> => {
    if (editor === null || versionDoc === null) return
    await whenSaved(session)
    await requestSaveVersion(me, session.plan, { kind: 'restore' })
    restoreText(editor, session.doc, versionDoc)
    onRestored()
  }
  return (
    <section className="stack gap-2 history-version" aria-label={words.of(when)}>
      <Button small onClick={onBack}>
        {words.back}
      </Button>
      <h2 ref={heading} tabIndex={-1}>
        {row.name ?? words.of(when)}
      </h2>
      <p className="soft">
        {[...(row.name === null ? [] : [words.edited(when)]), formatReason(row), formatWriters(row)]
          .filter(Boolean)
          .join(' · ')}
      </p>
      <div className="row">
        <Button
          variant="primary"
          small
          disabled={editor === null || versionDoc === null}
          onClick={() => setIsConfirming(true)}
        >
          {words.restore}
        </Button>
        <NameVersion
          journal={session.journal}
          seq={row.seq}
          label={row.name === null ? words.nameThis : words.rename}
          name={row.name ?? ''}
          onName={onName}
        />
      </div>
      {editor === null && <p className="soft">{words.notNow}</p>}
      <ErrorNote error={error} />
      {error !== null && (
        <Button small onClick={() => void mutate()}>
          {words.retry}
        </Button>
      )}
      {versionDoc === null && error === null && <p className="soft">{common.loading}</p>}
      {versionDoc !== null && <VersionChanges {...props} version={versionDoc} seq={row.seq} />}
      {isConfirming && (
        <ConfirmDialog
          title={words.restoreTitle}
          action={words.restore}
          onConfirm={restore}
          onClose={() => setIsConfirming(false)}
          focusAfter={focusAfter}
        >
          <p>{words.restoreBody(when)}</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
