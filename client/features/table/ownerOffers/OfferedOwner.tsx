import { useMessages } from '../../../i18n/messages.ts'
import { usePlanLang } from '../../../ui/planLang.ts'
import type { RowNotes } from '../rowNotes.ts'
import { offerWords } from './messages.ts'
import './ownerOffers.css'

/** The dashed names in an owner cell. `useOwnerOffers` takes their clicks. */
export function OfferedOwner({ notes: { offeredOwners = [] } }: { notes: RowNotes }) {
  const words = useMessages(offerWords)
  const lang = usePlanLang()
  return offeredOwners.map((owner) => (
    <button
      key={owner}
      type="button"
      className="task-offer"
      tabIndex={-1}
      data-owner={owner}
      aria-label={words.accept(owner)}
      title={words.accept(owner)}
    >
      <span lang={lang}>{owner}</span>
    </button>
  ))
}
