import type { Editor } from '@tiptap/core'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { ChangedImages, hasImages } from '../../ui/files/ChangedImages.tsx'
import { changeWords } from './messages.ts'
import { useChangeFooters } from '../history/useChangeFooters.tsx'
import { historyWords } from '../history/messages.ts'
import { formatTime } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Redline } from '../../ui/Redline.tsx'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { type BlockChange, changesSince, isChanged, seenAt, visitedText } from './changesSince.ts'
import { FieldLines } from '../fieldChanges/FieldLines.tsx'
import type { Visit } from './lastSeen.ts'

type ChangesDialogProps = {
  session: PlanSession
  visit: Visit
  editor: Editor | null
  onGo: (block: BlockId) => void
  onClose: () => void
}

/** 上次看过之后的修改: each changed block with its authors, its data and its redline. */
export default function ChangesDialog({ session, visit, editor, onGo, onClose }: ChangesDialogProps) {
  const words = useMessages(changeWords)
  const { doc } = session
  const [blocks, setBlocks] = useState(() => changesSince(visit, doc))
  const changes = blocks.filter(isChanged)
  const { footer, status } = useChangeFooters({
    session,
    editor,
    changes: useMemo(() => blocks.map(({ change }) => change), [blocks]),
    earlier: useMemo(() => visitedText(visit), [visit]),
    since: useMemo(() => ({ seen: seenAt(visit) }), [visit]),
    onRestore: () => setBlocks(changesSince(visit, doc)),
  })
  // Returning the focus to the banner would scroll away from the block.
  const restoresFocus = useRef(true)
  const go = (block: BlockId): void => {
    restoresFocus.current = false
    onClose()
    onGo(block)
  }
  return (
    <Dialog
      help="history"
      size="large"
      closeButton="top"
      title={words.title}
      description={words.summary(formatTime(visit.at), changes.length)}
      finalFocus={() => restoresFocus.current}
      onClose={onClose}
    >
      {status}
      <ol className="list rows">
        {changes.map((one, index) => (
          <ChangeRow
            key={index}
            {...one}
            footer={one.change.kind !== 'same' && footer(one.change)}
            onGo={go}
          />
        ))}
      </ol>
    </Dialog>
  )
}

function ChangeRow({
  change,
  fields,
  footer,
  onGo,
}: BlockChange & { footer: ReactNode; onGo: (block: BlockId) => void }) {
  const words = useMessages(changeWords)
  const history = useMessages(historyWords)
  const before = change.kind === 'added' ? '' : change.before.text
  const after = change.kind === 'removed' ? '' : change.after.text
  const kind = change.kind === 'same' ? 'changed' : change.kind
  return (
    <li>
      <div className="stack gap-1 grow">
        <p className="row gap-1">
          <span className="panel-chip">
            {history[change.kind === 'changed' && change.moved ? 'moved' : kind]}
          </span>
          {change.kind !== 'removed' && (
            <Button small className="push" onClick={() => onGo(change.after.id)}>
              {words.go}
            </Button>
          )}
        </p>
        <p>
          {before + after === '' ? (
            !hasImages(change) && history.emptyLine
          ) : (
            <Redline before={before} after={after} />
          )}
          <ChangedImages change={change} />
        </p>
        <FieldLines fields={fields} />
        {footer}
      </div>
    </li>
  )
}
