import { type ReactNode, useRef, useState } from 'react'
import type { RobotFailure } from '#shared/record/reminders/robot.ts'
import { reminderApi } from '#shared/plugins/robots/routes.ts'
import { call } from '../../api/call.ts'
import { formatTime } from '../../i18n/dates.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { FailureNote } from './FailureNote.tsx'
import { reminderWords } from './messages.ts'
import { RobotDialog } from './RobotDialog.tsx'
import { timeZoneOptions } from './timeZones.ts'
import './reminders.css'

/** The chair's settings for the group robot. */
export default function RobotSection(): ReactNode {
  const words = useMessages(reminderWords)
  const lang = useLanguage()
  const heading = useRef<HTMLHeadingElement>(null)
  const {
    data: robot,
    error,
    mutate,
  } = useServerData('robot', () => call(reminderApi.robot), { revalidateOnFocus: true })
  const [isEditing, setEditing] = useState(false)
  /** The result is that of a test message: null if it arrived. */
  const task = useTask<RobotFailure | null | undefined>()
  const run = (action: () => Promise<RobotFailure | null | undefined>): void =>
    task.run(() => action().finally(mutate))

  const test = (): void => run(async () => (await call(reminderApi.connect, { body: {} })).failure)
  const setTimeZone = (timeZone: string): void =>
    run(async () => {
      await call(reminderApi.setTimeZone, { body: { timeZone } })
    })
  const remove = async (): Promise<void> => {
    await call(reminderApi.remove)
    void mutate()
  }
  const onConnected = (): void => {
    setEditing(false)
    run(() => Promise.resolve(null))
  }
  return (
    <section className="robot">
      <h2 ref={heading} tabIndex={-1}>
        {words.title}
      </h2>
      <ErrorNote error={error ?? task.error} />
      {robot === null && <p className="soft">{words.lead}</p>}
      {robot && (
        <>
          <p>
            {words.connected(words.services[robot.service], formatTime(robot.lastSentAt))}
            {robot.waiting > 0 && words.waiting(robot.waiting)}
          </p>
          <FailureNote failure={task.result ?? robot.failure} />
          {task.result === null && <p role="status">{words.testSent}</p>}
          <SelectField
            label={words.timeZone}
            options={timeZoneOptions(robot.timeZone, lang)}
            value={robot.timeZone}
            onChange={setTimeZone}
          />
          <p className="soft">{words.rules}</p>
        </>
      )}
      {robot !== undefined && (
        <div className="row">
          {/* One element for both, so that it gets the focus back from the dialog. */}
          <Button aria-busy={task.isRunning} onClick={robot ? test : () => setEditing(true)}>
            {robot ? words.test : words.add}
          </Button>
          {robot && (
            <>
              <Button variant="quiet" onClick={() => setEditing(true)}>
                {words.replace}
              </Button>
              <ConfirmButton
                variant="quiet"
                action={words.remove}
                title={words.remove}
                body={words.removeBody}
                focusAfter={heading}
                onConfirm={remove}
              />
            </>
          )}
        </div>
      )}
      {isEditing && (
        <RobotDialog timeZone={robot?.timeZone} onConnected={onConnected} onClose={() => setEditing(false)} />
      )}
    </section>
  )
}
