import type { ReactNode } from 'react'
import type {
  SettingsBody,
  SettingsChange,
  SettingsResult,
  SettingsStatus,
} from '#shared/plugins/office/settings.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { ErrorNote, ErrorText } from '../../../ui/ErrorNote.tsx'
import { useTask } from '../../../ui/useTask.ts'
import { settingsWords } from './messages.ts'
import { changeSettings } from './settingsApi.ts'

export type SectionProps = { status: SettingsStatus; reload: () => Promise<unknown> }

type Change<Name extends SettingsChange> = {
  run: (body: SettingsBody<Name>, onDone?: (result: SettingsResult) => void) => void
  isRunning: boolean
  isDone: boolean
  result: SettingsResult | undefined
  /** Says why the last attempt failed. */
  note: ReactNode
}

/** One change on the settings page, after which the page is loaded again. */
export function useSettingsChange<Name extends SettingsChange>(
  name: Name,
  reload: SectionProps['reload'],
): Change<Name> {
  const words = useMessages(settingsWords)
  const task = useTask<SettingsResult>()
  const failure = task.result?.failure
  return {
    run: (body, onDone) =>
      task.run(async () => {
        const result = await changeSettings(name, body)
        await reload()
        if (result.failure === null) onDone?.(result)
        return result
      }),
    isRunning: task.isRunning,
    isDone: failure === null,
    result: task.result,
    note: failure ? <ErrorText>{words.failure[failure]}</ErrorText> : <ErrorNote error={task.error} />,
  }
}
