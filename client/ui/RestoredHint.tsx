import { draftWords } from '../i18n/drafts.ts'
import { useMessages } from '../i18n/messages.ts'

/** Says that a field shows words from an earlier visit, where they could be taken for the saved value. */
export function RestoredHint({ isRestored }: { isRestored: boolean }) {
  const { restored } = useMessages(draftWords)
  return isRestored && <small className="text-warn">{restored}</small>
}
