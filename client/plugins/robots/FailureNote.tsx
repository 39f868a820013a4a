import type { ReactNode } from 'react'
import type { RobotFailure } from '#shared/record/reminders/robot.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorText } from '../../ui/ErrorNote.tsx'
import { reminderWords } from './messages.ts'

export function FailureNote({ failure }: { failure: RobotFailure | null | undefined }): ReactNode {
  const words = useMessages(reminderWords)
  if (!failure) return null
  return (
    <ErrorText>
      {words.failures[failure.cause ?? failure.reason]}
      {failure.code !== null && words.code(failure.code)}
    </ErrorText>
  )
}
