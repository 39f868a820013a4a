import { useRef, useState } from 'react'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { Dialog } from '../../../ui/Dialog.tsx'
import { usePlanLang } from '../../../ui/planLang.ts'
import type { ShownRow } from '../rows.ts'
import { offerWords } from './messages.ts'

/** `owner` has the names as the field will have them. */
export type Offer = { row: ShownRow; owner: string }

type OffersDialogProps = {
  offers: readonly Offer[]
  onAccept: (offers: readonly Offer[]) => void
  onClose: () => void
}

/** Previews all offers. Each is ticked until the author unticks it. */
export function OffersDialog({ offers, onAccept, onClose }: OffersDialogProps) {
  const words = useMessages(offerWords)
  const lang = usePlanLang()
  const [unticked, setUnticked] = useState<ReadonlySet<Offer>>(new Set())
  const ticked = offers.filter((offer) => !unticked.has(offer))
  const toggle = (offer: Offer): void => {
    const next = new Set(unticked)
    if (!next.delete(offer)) next.add(offer)
    setUnticked(next)
  }
  const isAccepted = useRef(false)
  const accept = (): void => {
    isAccepted.current = true
    onAccept(ticked)
  }
  return (
    <Dialog
      title={words.title}
      description={words.hint}
      action={
        <Button variant="primary" disabled={ticked.length === 0} onClick={accept}>
          {words.fill(ticked.length)}
        </Button>
      }
      // The first row that was filled in takes the focus.
      finalFocus={() => !isAccepted.current}
      onClose={onClose}
    >
      <div className="task-offers" lang={lang}>
        {offers.map((offer) => (
          <label key={offer.row.id} className="row nowrap">
            <input type="checkbox" checked={!unticked.has(offer)} onChange={() => toggle(offer)} />
            <span className="grow">{offer.row.cells.title}</span> <strong>{offer.owner}</strong>
          </label>
        ))}
      </div>
    </Dialog>
  )
}
