import { useEffect, useState } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { hasDraft } from '../../sync/record/privateCopyStore.ts'
import { Button } from '../../ui/Button.tsx'
import { useMe } from '../../ui/useMe.ts'
import { suggestingWords } from './messages.ts'
import { useMaySuggest } from './useMaySuggest.ts'

type Props = { session: PlanSession; editable: boolean; onStart: () => void }

/** Recalls unsubmitted changes, at any stage. Otherwise offers 建议模式 to those who have no other way to type, but for guests. */
export function SuggestingNote({ session, editable, onStart }: Props) {
  const words = useMessages(suggestingWords)
  const me = useMe()
  const user = me.user.id
  const { plan } = session
  const maySuggest = useMaySuggest(session)
  const [isKept, setKept] = useState(false)
  useEffect(() => void hasDraft(user, plan).then(setKept), [user, plan])
  if (!isKept && (editable || !maySuggest || me.guest)) return null
  return (
    <p className={`plan-banner ${isKept ? 'plan-refused' : ''}`} role={isKept ? 'status' : undefined}>
      <span className="grow">{isKept ? words.kept : words.offer}</span>
      <Button small onClick={onStart}>
        {!isKept ? words.mode : maySuggest ? words.resume : words.view}
      </Button>
    </p>
  )
}
