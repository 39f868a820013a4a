import type { Editor } from '@tiptap/core'
import { type RefObject, useEffect, useMemo, useRef, useState } from 'react'

import type { Block } from '../../../shared/plan/block.ts'
import { difference } from '../../../shared/plan/difference.ts'
import { blocksWithImages } from '../../../shared/text/blocksWithImages.ts'
import type { VersionRow } from '../../../shared/wire/history.ts'
import { openVersion, saveVersion, whenSaved } from './versions.ts'
import { restoreText } from '../../editor/yjs/restoreText.ts'
import { commonWords } from '../../i18n/common.ts'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { Button } from '../../ui/Button.tsx'
import { Changes } from './Changes.tsx'
import { Naming } from './Naming.tsx'
import { whenWords, whyWords, writerWords } from './versionWords.ts'

type VersionViewProps = {
  session: PlanSession
  row: VersionRow
  /** The text now, as the panels last could follow it. */
  blocks: readonly Block[]
  /** Takes the restored text; null where it cannot be changed. */
  editor: Editor | null
  now: number
  onName: (name: string) => Promise<void>
  onRestored: () => void
  onBack: () => void
  /** Where the focus goes when it was restored. */
  focusAfter: RefObject<HTMLElement | null>
}

/** One version: what differs from the text now, its name, and going back to it. */
export function VersionView(props: VersionViewProps) {
  const me = useMe()
  const { session, row, blocks, editor, now, onName, onRestored, onBack, focusAfter } = props
  const words = useMessages(historyWords)
  const common = useMessages(commonWords)
  const heading = useRef<HTMLHeadingElement>(null)
  const {
    data: then = null,
    error = null,
    mutate,
  } = useServerData(`version ${row.seq}`, () => openVersion(session.plan, row.seq), {
    revalidateOnReconnect: false,
    compare: Object.is,
  })
  const [isWhole, setIsWhole] = useState(false)
  const [asks, setAsks] = useState(false)

  useEffect(() => heading.current?.focus(), [])

  const before = useMemo(() => (then === null ? null : blocksWithImages(then)), [then])
  // `blocks` lack images, so they only signal that the text has changed.
  const current = useMemo(
    () => ({ blocks, withImages: blocksWithImages(session.doc) }),
    [session.doc, blocks],
  )
  const changes = useMemo(() => before && difference(before, current.withImages), [before, current])
  const when = whenWords(row.at, now)

  const restore = async (): Promise<void> => {
    if (editor === null || then === null) return
    await whenSaved(session)
    await saveVersion(me, session.plan, { kind: 'restore' })
    restoreText(editor, session.doc, then)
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
        {[...(row.name === null ? [] : [words.edited(when)]), whyWords(row), writerWords(row)]
          .filter(Boolean)
          .join(' · ')}
      </p>
      <div className="row">
        <Button
          variant="primary"
          small
          disabled={editor === null || then === null}
          onClick={() => setAsks(true)}
        >
          {words.restore}
        </Button>
        <Naming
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
      {changes === null && error === null && <p className="soft">{common.loading}</p>}
      {changes?.every(({ kind }) => kind === 'same') === true && <p className="panel-empty">{words.same}</p>}
      {changes !== null && (
        <>
          <p>
            {words.legend} <ins>{words.addedSince}</ins> <del>{words.removedSince}</del>
          </p>
          <Button small aria-pressed={isWhole} onClick={() => setIsWhole(!isWhole)}>
            {words.whole}
          </Button>
          <Changes changes={changes} isWhole={isWhole} />
        </>
      )}
      {asks && (
        <ConfirmDialog
          title={words.restoreTitle}
          action={words.restore}
          onConfirm={restore}
          onClose={() => setAsks(false)}
          focusAfter={focusAfter}
        >
          <p>{words.restoreBody(when)}</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
