import { useEffect, useState } from 'react'
import { Link } from 'wouter'
import type * as Y from 'yjs'
import type { PlanId } from '../../../../shared/plan/ids.ts'
import { renderPlan } from '../../../../shared/render/render.ts'
import type { AdoptionInfo } from '../../../../shared/wire/adoption.ts'
import { amendmentWords } from '../messages/amendment.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Redline } from './Redline.tsx'

const DEBOUNCE_MS = 500

type Props = { original: PlanId; doc: Y.Doc }

function LiveRedline({ original, doc }: Props) {
  const [amended, setAmended] = useState(() => renderPlan(doc))
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const schedule = (): void => {
      clearTimeout(timer)
      timer = setTimeout(() => setAmended(renderPlan(doc)), DEBOUNCE_MS)
    }
    doc.on('update', schedule)
    return () => {
      clearTimeout(timer)
      doc.off('update', schedule)
    }
  }, [doc])
  return <Redline original={original} amended={amended} />
}

/** On an amendment: what it changes, and the way to the original. */
export function AmendmentCard({ original, doc, startsOpen }: Props & { startsOpen: boolean }) {
  const words = useMessages(amendmentWords)
  const [isOpen, setIsOpen] = useState(startsOpen)
  return (
    <div className="round-card">
      <p>
        {words.isAmendment} <Link href={`/plan/${original}`}>{words.original}</Link>
      </p>
      <details open={isOpen} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
        <summary>{words.redline}</summary>
        <div className="amendment-changes">{isOpen && <LiveRedline original={original} doc={doc} />}</div>
      </details>
    </div>
  )
}

/** On an adopted plan: the way to its amendment. */
export function AmendedNote({ id, stage }: NonNullable<AdoptionInfo['amendment']>) {
  const words = useMessages(amendmentWords)
  const isInProgress = stage === 'draft' || stage === 'consultation' || stage === 'ballot'
  return (
    <p className="warning-note">
      {isInProgress ? words.inProgress : words.superseded} <Link href={`/plan/${id}`}>{words.open}</Link>
    </p>
  )
}
