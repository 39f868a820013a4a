import type { Editor } from '@tiptap/core'
import { useMemo, useReducer, useState } from 'react'
import * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { fieldChanges } from '../fieldChanges/fieldChanges.ts'
import { ChangeList } from './ChangeList.tsx'
import { compareTexts } from './compareTexts.ts'
import { historyWords } from './messages.ts'
import { useChangeFooters } from './useChangeFooters.tsx'

export type LiveTextProps = {
  session: PlanSession
  /** The current text, as last published to the panels. */
  blocks: readonly Block[]
  /** Null if the text is read-only. */
  editor: Editor | null
}
type VersionChangesProps = LiveTextProps & { version: Y.Doc; seq: number }

/** What has changed since a version, and who changed it. */
export function VersionChanges({ session, version, seq, blocks, editor }: VersionChangesProps) {
  const words = useMessages(historyWords)
  const { doc } = session
  const [showAll, setShowAll] = useState(false)
  const [restores, onRestore] = useReducer((count: number) => count + 1, 0)
  const before = useMemo(() => blocksWithImages(version), [version])
  // `blocks` lack images, so like `restores` they only signal that the text has changed.
  const current = useMemo(
    () => ({ blocks, restores, withImages: blocksWithImages(doc) }),
    [doc, blocks, restores],
  )
  const changes = useMemo(
    () => compareTexts(before, current.withImages, doc, Y.encodeStateVector(version)),
    [before, current, doc, version],
  )
  const earlier = useMemo(() => readPlan(frontOf(version), before), [version, before])
  const fieldsOf = useMemo(
    () => fieldChanges(earlier, readPlan(frontOf(doc), current.withImages)),
    [earlier, current, doc],
  )
  const { footer, status } = useChangeFooters({
    session,
    editor,
    changes,
    earlier: version,
    since: { since: seq },
    onRestore,
  })
  return (
    <>
      {status}
      {changes.every(({ kind }) => kind === 'same') && <p className="panel-empty">{words.same}</p>}
      <p>
        {words.legend} <ins>{words.addedSince}</ins> <del>{words.removedSince}</del>
      </p>
      <Button small aria-pressed={showAll} onClick={() => setShowAll(!showAll)}>
        {words.whole}
      </Button>
      <ChangeList changes={changes} fieldsOf={fieldsOf} showAll={showAll} footer={footer} />
    </>
  )
}
