import { mayWrite } from '#shared/record/permissions.ts'
import type { Thread } from '#shared/record/threads.ts'
import { messages, useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import type { Rights } from './useRights.ts'

const internalWords = messages({
  'zh-Hans': {
    open: '对所有人公开',
    openTitle: '公开这条意见？',
    openBody: '能打开这份计划的人都会看到它和它的全部回复，它也会写进采纳情况表和会议记录。公开后不能收回。',
  },
  en: {
    open: 'Open to everybody',
    openTitle: 'Open this comment to everybody?',
    openBody:
      'All who can open the plan will see it and all its replies, and it will be in the consultation report and the minutes. This cannot be undone.',
  },
})

type Props = { thread: Thread; journal: Journal; rights: Rights }

/** Lets the author of an internal thread open it to everybody. */
export function OpenThreadButton({ thread, journal, rights }: Props) {
  const words = useMessages(internalWords)
  if (
    !thread.internal ||
    thread.text === null ||
    !rights.owns(thread.author) ||
    !mayWrite(rights.role, rights.stage)
  )
    return null
  return (
    <ConfirmButton
      variant="quiet"
      small
      action={words.open}
      title={words.openTitle}
      body={words.openBody}
      onConfirm={() => void journal.propose({ kind: 'thread-opened', thread: thread.id })}
    />
  )
}
