import type { Editor } from '@tiptap/core'
import { useSyncExternalStore } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'

/** Says that the text of this device was not the server's and was replaced, and where what differed is kept (RULES W17, O3). */
export function ResyncNote({ session, editor }: { session: PlanSession; editor: Editor | null }) {
  const words = useMessages(syncWords)
  const common = useMessages(commonWords)
  const resynced = useSyncExternalStore(session.resynced.subscribe, session.resynced.get)
  const aside = useSyncExternalStore(session.setAsideEdits.subscribe, session.setAsideEdits.get)
  if (resynced === null) return null
  const count = aside.reduce((sum, one) => sum + one.edits.length, 0)
  // Its button goes with it; the focus goes back to the text.
  const close = (): void => {
    session.dismissResync()
    editor?.commands.focus()
  }
  return (
    <div className="plan-banner plan-refused">
      <p role="alert">
        {words[resynced]}
        {count > 0 && words.resyncedKept(words.asideButton(count))}
      </p>
      <Button onClick={close}>{common.close}</Button>
    </div>
  )
}
