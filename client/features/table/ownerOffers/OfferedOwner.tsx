import type { ReactNode } from 'react'
import { useMessages } from '../../../i18n/messages.ts'
import { usePlanLang } from '../../../ui/planLang.ts'
import type { RowNotes } from '../rowNotes.ts'
import { offerWords } from './messages.ts'
import './ownerOffers.css'

/** The dashed name in an owner cell. `useOwnerOffers` takes its click. */
export function OfferedOwner({ notes: { offeredOwner } }: { notes: RowNotes }): ReactNode {
  const words = useMessages(offerWords)
  const lang = usePlanLang()
  if (offeredOwner === undefined) return null
  const label = words.accept(offeredOwner)
  return (
    <button type="button" className="task-offer" tabIndex={-1} aria-label={label} title={label}>
      <span lang={lang}>{offeredOwner}</span>
    </button>
  )
}
