import type { Editor } from '@tiptap/core'
import type { ReactNode } from 'react'
import {
  acceptingOffers,
  decliningOffers,
  offeredOwners,
  type OwnerOffer,
} from '#shared/documents/lastLook/offeredOwners.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { applyToEditor } from '../../editor/commands/write.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import { useMessages } from '../../i18n/messages.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import { lastLookExcerpt, LastLookRow } from './LastLookRow.tsx'
import { lastLookWords } from './messages.ts'

type Props = {
  offers: readonly OwnerOffer[]
  members: readonly string[]
  editor: Editor | null
  onGo: (block: BlockId) => void
  edit: (change: () => void, message: string) => void
}

/** An answer never reaches words that a colleague has changed since they were shown. */
const identityOf = ({ row, owners }: OwnerOffer): string => JSON.stringify([row.key, row.entry.quote, owners])

/** Each row whose owner was only offered, and above several, the answers for all. */
export function OfferRows({ offers, members, editor, onGo, edit }: Props): ReactNode {
  const { offered: words, show } = useMessages(lastLookWords)
  const { shown, moreButton } = usePaged(offers)
  const answer = (seen: readonly OwnerOffer[], isOwner: boolean): void => {
    const typed = editor && typedPlanOf(editor.state)
    if (!editor || !typed) return
    const wanted = new Set(seen.map(identityOf))
    const now = offeredOwners(typed, members).filter((one) => wanted.has(identityOf(one)))
    if (now.length === 0) return edit(() => undefined, '')
    const change = isOwner ? acceptingOffers(typed, now, newBlockId) : decliningOffers(typed, now)
    edit(() => applyToEditor(editor, change), isOwner ? words.accepted : words.declined)
  }
  const answers = (seen: readonly OwnerOffer[], accept: string, decline: string) => ({
    action: { name: accept, run: () => answer(seen, true) },
    alternative: { name: decline, run: () => answer(seen, false) },
  })
  const canAnswer = editor?.isEditable === true
  return (
    <>
      {offers.length > 1 && (
        <LastLookRow tone="warn" {...(canAnswer && answers(offers, words.acceptAll, words.declineAll))}>
          {words.count(offers.length)}
        </LastLookRow>
      )}
      {shown.map((offer) => (
        <LastLookRow
          key={offer.row.key}
          tone="warn"
          {...(canAnswer
            ? answers([offer], words.accept, words.decline)
            : { action: { name: show, run: () => onGo(offer.row.block) } })}
        >
          {words.ask(offer.owners, lastLookExcerpt(offer.row.cells.title))}
        </LastLookRow>
      ))}
      {moreButton && <li>{moreButton}</li>}
    </>
  )
}
