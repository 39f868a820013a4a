import { useState } from 'react'
import { unansweredObjections } from '../../../shared/record/publicity.ts'
import { useMessages } from '../../i18n/messages.ts'
import { publicityWords } from './messages.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import type { DialogProps } from './props.ts'
import { usePublicity } from './usePublicity.ts'

const PublishDialog = lazyDialog<DialogProps>(() => import('./PublishDialog.tsx'))

/** An adopted plan's 公示 status, with the button that opens its dialog. */
export default function PublicityLine(props: Omit<DialogProps, 'onClose'>) {
  const me = useMe()
  const words = useMessages(publicityWords)
  const publicity = usePublicity(props.session.journal)
  const [isOpen, setOpen] = useState(false)
  const unanswered = unansweredObjections(publicity).length
  if (me.role !== 'chair' && publicity.page === null && publicity.objections.size === 0) return null
  return (
    <div className="row">
      <Button onClick={() => setOpen(true)}>{words.title}</Button>
      <span>{publicity.status}</span>
      {unanswered > 0 && <strong className="text-bad">{words.unanswered(unanswered)}</strong>}
      {isOpen && <PublishDialog {...props} onClose={() => setOpen(false)} />}
    </div>
  )
}
